// Written by `make generate`.
export type paths = Record<string, never>;
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        AbsenteeBid: {
            lot: string;
            bid: components["schemas"]["Offer"];
        };
        AbsenteeBids: {
            bids: components["schemas"]["AbsenteeBid"][];
        };
        Account: {
            name: string;
            made: components["schemas"]["Time"];
            profile: components["schemas"]["Profile"];
            aliases: string[];
            totp: boolean;
        };
        AccountBids: {
            now: components["schemas"]["Time"];
            sales: components["schemas"]["BidsInSale"][];
            /** @description Pass it as from to get the next page; null on the last page */
            next: number | null;
        };
        AccountDone: {
            changed: boolean;
        };
        AccountNow: {
            account: components["schemas"]["Account"];
        };
        AccountNumber: {
            account: string;
            tax_code: string;
            number: string;
        };
        AccountNumbers: {
            numbers: components["schemas"]["AccountNumber"][];
        };
        Accounts: {
            accounts: components["schemas"]["Account"][];
            next: string | null;
        };
        AccountsDone: {
            changed: boolean;
        };
        AccountsRegistrationRules: {
            email_required: boolean;
            address_required: boolean;
        };
        Address: {
            street: string;
            postcode: string;
            city: string;
            region: string;
            country: string;
        };
        AddressChange: {
            email: string;
        };
        Advance: {
            id: number;
            person: number;
            amount: components["schemas"]["Money"];
            /** @enum {string} */
            method: "bank" | "cash" | "service" | "offset" | "terminal" | "cheque" | "netting";
            reference: string;
            date: components["schemas"]["Time"];
            recorded_by: string;
        };
        Advances: {
            advances: components["schemas"]["Advance"][];
        };
        Agreement: {
            sale: string;
            paddle: number;
            party: components["schemas"]["Party"];
            tax_status: string;
            commission: components["schemas"]["Band"][] | null;
        };
        ArchivingNow: {
            after: components["schemas"]["Duration"];
        };
        AssignedLots: {
            lots: string[];
        };
        Band: {
            from: number;
            rate: number;
        };
        BankAccount: {
            holder: string;
            number: string;
            bank: string;
        };
        BankAccountNow: {
            bank_account: components["schemas"]["BankAccount"];
            changed: components["schemas"]["Time"];
        };
        BankAdvance: {
            line: number;
            person: number;
        };
        BankAssignment: {
            line: number;
            invoices: string[];
        };
        BankBalanceCheck: {
            account: string;
            /** @description Opening balance plus lines less closing balance, if both are known */
            difference: components["schemas"]["Money"] | null;
        };
        BankColumn: {
            header: string;
            sample: string;
            field: string;
            /** @description The request or the stored layout has set the field */
            is_mapped: boolean;
        };
        BankExample: {
            row: number;
            reading: string;
        };
        BankLayout: {
            id: number;
            revision: number;
            headers: string[];
            shape: string;
            currencies: string[];
            accounts: string[];
            currency: string;
            columns: string[];
            date_order: string;
            decimal_mark: string;
            encoding: string;
            booked_words: components["schemas"]["BankWord"][];
            credit_words: components["schemas"]["BankWord"][];
        };
        BankOpenInvoice: {
            invoice: string;
            buyer: string;
            open: components["schemas"]["Money"];
        };
        BankPreview: {
            /** @description Why the file cannot be read */
            problem: string;
            remarks: string[];
            columns: components["schemas"]["BankColumn"][];
            statements: components["schemas"]["BankBalanceCheck"][];
            lines: components["schemas"]["BankPreviewLine"][];
            fingerprint: string;
            /** @description About missing days and pages */
            warnings: string[];
            /** @description The readings of an ambiguous file. Add the options of one to the request */
            choices: components["schemas"]["BankReading"][];
            open_invoices: components["schemas"]["BankOpenInvoice"][];
            /** @description The stored answers for this bank. The options of the request outrank them */
            layout: components["schemas"]["BankLayout"] | null;
            /** @description Why the answers were not stored after booking */
            layout_problem: string;
            /** @description Always true */
            keeps_lines: boolean;
            /** @description How many lines a confirmation stores, even if it books nothing */
            new_lines: number;
            /** @description Why the consignors could not be read. A debit that fits nothing may then be a payout */
            holder_problem: string;
            /** @description The rows with an amount but no date, except labelled totals and pending rows */
            undated_rows: components["schemas"]["UndatedRow"][];
        };
        BankPreviewLine: {
            line: number;
            date: string;
            amount: components["schemas"]["Money"];
            name: string;
            text: string;
            status: string;
            reason: string;
            refusal: string;
            invoices: components["schemas"]["BankShare"][];
            /** @description For a suggestion: name_and_amount if both agree, or else its reason */
            group: string;
            /** @description From unused columns and continuation rows */
            extra_text: string;
            /** @description The cells that may mark this credit as a debit or as not booked */
            unknown_words: string;
            /** @description The first open day, on which a line of the closed period is booked */
            moved_to: string;
            /** @description The day of the sale, if the line is dated before it */
            before_sale: string;
            /** @description The unknown words that booked_words can confirm */
            new_words: components["schemas"]["BankWord"][];
            /** @description open, reconciled or dismissed. Empty if the ledger does not keep the line */
            state: string;
            /** @description Of the stored line, or 0 */
            id: number;
            /** @description It repeats the stored line, which came from another statement */
            is_duplicate: boolean;
            /** @description It is an unfinished debit that fits nothing. The ledger does not store its words */
            is_unmatched_debit: boolean;
            /** @description The names of the consignors whom an open debit fits */
            people: string[];
            /** @description The payout runs whose sum a debit may be */
            runs: number[];
        };
        BankReading: {
            columns: string[];
            date_order: string;
            decimal_mark: string;
            examples: components["schemas"]["BankExample"][];
        };
        BankShare: {
            invoice: string;
            buyer: string;
            amount: number;
            open: number;
        };
        BankWord: {
            column: number;
            word: string;
        };
        BidHistory: {
            bids: number;
            /** @description Each amount is the price that the bid produced */
            at_prices: boolean;
            /** @description There are older rows */
            more: boolean;
            /** @description The newest comes first */
            rows: components["schemas"]["HistoryRow"][];
        };
        BidReply: {
            /** @enum {string} */
            verdict: "accepted" | "too_low" | "below_increment" | "not_open" | "closed" | "own_item" | "wrong_currency" | "unknown_sale" | "limit_exceeded" | "busy" | "bad_name" | "outbid" | "unknown_lot" | "not_registered" | "paused" | "withdrawn" | "far_above" | "refused";
            slot: components["schemas"]["Id"];
            ordinal: number;
            lot: components["schemas"]["LotView"] | null;
            message: string;
            chain: components["schemas"]["Bytes"];
            code: string;
        };
        BidderEntry: {
            paddle: number;
            name: string;
            limit: number;
            accepted: components["schemas"]["Time"];
            person: number;
            party: components["schemas"]["PartyKey"];
            blocked: boolean;
        };
        Bidders: {
            total: number;
            bidders: components["schemas"]["BidderEntry"][];
        };
        Bids: {
            bids: components["schemas"]["Offer"][];
            voided: number[];
            next: number;
            at_prices: boolean;
            outbid: number[];
        };
        BidsInSale: {
            sale: string;
            title: string;
            /** @description False if the sale does not respond; ignore the other fields in that case */
            available: boolean;
            currency: string;
            decimals: number;
            /** @description The sale's time zone, or else the cluster's */
            zone: string;
            paddle: number;
            limit: number;
            committed: number;
            restores: components["schemas"]["Restore"][];
            archived: boolean;
            /** @description When the sale was paused, or 0 */
            paused: components["schemas"]["Time"];
            lots: (components["schemas"]["MyLot"] & {
                terms: components["schemas"]["ListedLot"];
            })[];
        };
        BookTotals: {
            totals: components["schemas"]["CurrencyTotals"][];
            /** @description The names of the journal's accounts */
            accounts: string[];
        };
        /** @description Hexadecimal */
        Bytes: string;
        CardNow: {
            payment: components["schemas"]["CardPayment"];
            refund: string;
        };
        CardPayment: {
            key: string;
            document: string;
            description: string;
            payer: string;
            amount: components["schemas"]["Money"];
            /** @enum {string} */
            state: "pending" | "cancelling" | "paid" | "declined" | "cancelled" | "returned";
            started: components["schemas"]["Time"];
            url: string;
            expires: components["schemas"]["Time"];
            reason: string;
            /** @enum {string} */
            flag: "none" | "refund_failed" | "disputed" | "dispute_lost" | "unmatched";
            note: string;
            refunds: components["schemas"]["RefundStatus"][];
            disputes: components["schemas"]["DisputeStatus"][];
        };
        CardPayments: {
            payments: components["schemas"]["CardPayment"][];
            next: number | null;
        };
        CardProvider: {
            provider: components["schemas"]["ProviderInfo"];
        };
        CartLine: {
            item: number;
            units: number;
        };
        CartNow: {
            lines: components["schemas"]["CartLine"][];
        };
        CashierInvoice: {
            number: string;
            /** @description Less its credit notes */
            total: number;
            paid: number;
            balance: number;
            sale: string;
            /** @description The payments that bank imports have booked */
            imported: number[];
        };
        CashierLine: {
            /** @enum {string} */
            kind: "lot" | "shipping" | "fee" | "discount" | "donation" | "royalty" | "goods" | "allowance" | "unsold";
            lot: string;
            description: string;
            amount: number;
            total: number;
            invoice: string;
            paid: boolean;
            /** @enum {string} */
            handover: "waiting" | "collected" | "shipped";
            extra: number;
            sale: string;
            paddle: number;
            outdated: boolean;
        };
        CashierSale: {
            sale: string;
            title: string;
            uninvoiced: components["schemas"]["Money"];
            balance: components["schemas"]["Money"];
            can_include: boolean;
            problem: string;
        };
        CashierView: {
            bidder: components["schemas"]["BidderEntry"];
            name: string;
            person: number;
            has_address: boolean;
            email: string;
            lines: components["schemas"]["CashierLine"][];
            invoices: components["schemas"]["CashierInvoice"][];
            uninvoiced: number;
            balance: number;
            /** @description The open lots on which the buyer has the highest bid */
            leading: string[];
            other_sales: components["schemas"]["CashierSale"][];
            /** @description Always true */
            has_transfers: boolean;
            credited_before_restore: string[];
            lacks_tax_treatment: boolean;
            /** @description Lots that left with `paddle` before their result changed */
            earlier_handovers: components["schemas"]["CashierLine"][];
        };
        Catalogue: {
            lots: components["schemas"]["LotEntry"][];
            ids: string[];
            timed: string[] | null;
        };
        Categories: {
            categories: string[];
            next: string | null;
        };
        CellFix: {
            row: number;
            column: number;
            text: string;
        };
        Chain: {
            value: components["schemas"]["Bytes"];
        };
        Change: {
            number: number;
            time: components["schemas"]["Time"];
            account: string;
            action: string;
            sale: string;
            subject: string;
        };
        Changes: {
            changes: components["schemas"]["Change"][];
            next: number | null;
        };
        Charges: {
            hammer: number;
            premium: number;
            tax: number;
        };
        Checkout: {
            key: string;
            url: string;
            expires: components["schemas"]["Time"];
        };
        Checkouts: {
            checkouts: components["schemas"]["Checkout"][];
        };
        ChosenPayout: {
            settlement: string;
            balance: number;
            holder: string;
            number: string;
            bank: string;
            unpaid: boolean;
            debt: number;
            paid_before: boolean;
            dismissed_debits: number[];
        };
        ClassifiedPayment: {
            /** @enum {string} */
            kind: "recorded" | "imported" | "card" | "reversal" | "offset" | "netting" | "write_off" | "rebooking";
            counterpart: string;
            reversible: boolean;
        };
        ClerkStep: {
            id: string;
            /** @enum {string} */
            kind: "opening" | "floor_bid" | "telephone_bid" | "asking_price" | "going" | "knock_down" | "sale" | "pass";
            lot: string;
            amount: number;
            position: number;
        };
        ClosedDebit: {
            id: number;
            date: string;
            amount: components["schemas"]["Money"];
            /** @description dismissed, or reconciled if its bookings are all reversed */
            state: string;
            documents: string[];
            /** @description The due settlements that have a dismissed debit's amount */
            equals: string[];
        };
        ClosedDebits: {
            lines: components["schemas"]["ClosedDebit"][];
        };
        ClosedPeriod: {
            last_day: string;
            first_open_day: string;
            end: components["schemas"]["Time"];
        };
        ColumnMapping: {
            column: number;
            field: string;
        };
        Consignment: {
            terms: components["schemas"]["SaleTerms"];
            lot: components["schemas"]["LotResult"];
            move: string;
            version: number;
        };
        CorrectedAddress: {
            holder: string;
            invited_to: string;
        };
        CurrencyTotals: {
            currency: string;
            invoiced: number;
            settled: number;
            unsettled: number;
            income: number;
            tax: number;
            royalties: number;
            buyers_owe: number;
            to_pay_out: number;
            written_off: number;
            to_refund: number;
            to_reclaim: number;
        };
        CustomerBalance: {
            documents: components["schemas"]["OpenDocument"][];
            next: number;
        };
        DebitWarning: {
            lines: number[];
            message: string;
        };
        DebitedLots: {
            lots: string[];
        };
        Decline: {
            key: string;
            reason: string;
        };
        Declines: {
            declines: components["schemas"]["Decline"][];
        };
        Deliveries: {
            deliveries: components["schemas"]["Delivery"][];
        };
        Delivery: {
            purchase: number;
            recipient: components["schemas"]["Recipient"] | null;
            shipments: components["schemas"]["Shipment"][];
        };
        DeskView: {
            lot: components["schemas"]["LotView"] | null;
            leading: number;
            step: components["schemas"]["ClerkStep"] | null;
            paused: components["schemas"]["Time"];
        };
        Destination: {
            sale: string;
            number: string;
            price: number;
            lister: string;
            lister_manages: boolean;
        };
        DetailConflicts: {
            conflicts: components["schemas"]["MergeConflict"][];
        };
        Details: {
            name: string;
            company: string;
            email: string;
            phone: string;
            billing: components["schemas"]["Address"];
            delivery: components["schemas"]["Address"];
            vat_number: string;
            tax_exemption: string;
            language: string;
        };
        DismissedBankLines: {
            dismissed: number[];
            skipped: number[];
        };
        DisputeStatus: {
            key: string;
            amount: number;
            /** @enum {string} */
            state: "open" | "won" | "lost";
            reason: string;
        };
        DisputedInvoice: {
            id: number;
            amount: number;
        };
        DisputedInvoices: {
            invoices: components["schemas"]["DisputedInvoice"][];
        };
        Document: {
            id: number;
            number: string;
            position: number;
            /** @enum {string} */
            kind: "invoice" | "credit_note" | "settlement" | "settlement_correction";
            corrects: number;
            corrects_number: string;
            reason: string;
            sale: string;
            sale_title: string;
            letterhead: string;
            zone: string;
            currency: string;
            issued: components["schemas"]["Time"];
            supplied: components["schemas"]["Time"];
            due: components["schemas"]["Time"];
            issuer: components["schemas"]["Issuer"];
            party: components["schemas"]["Party"];
            paddle: number;
            lines: components["schemas"]["LedgerLine"][];
            waiting: string[];
        };
        DocumentStatus: {
            /** @description The open payout run that is paying this settlement, or 0 */
            payout_run: number;
            /** @description An open payout run that must end before this settlement can be paid, or 0 */
            waits_for_run: number;
            /** @description If there are any, this invoice's payments wait for its replacement */
            lots_to_invoice_again: string[];
        };
        DocumentSummaries: {
            documents: components["schemas"]["DocumentSummary"][];
        };
        DocumentSummary: {
            number: string;
            /** @enum {string} */
            kind: "invoice" | "credit_note" | "settlement" | "settlement_correction";
            sale: string;
            recipient: string;
            paddle: number;
            issued: components["schemas"]["Time"];
            due: components["schemas"]["Time"];
            total: components["schemas"]["Money"];
            balance: components["schemas"]["Money"];
            payments: components["schemas"]["SalesPayment"][];
            lots: string[];
            /** @description The pledges and donations of an invoice that are not credited */
            donations: components["schemas"]["InvoicedDonation"][];
            zone: string;
            overdue: boolean;
            /** @description A payment before this day probably has a wrong date */
            sale_day: string;
            /** @description One entry for each of `payments` */
            payment_kinds: components["schemas"]["ClassifiedPayment"][];
            /** @description The open payout run that is paying this settlement, or 0 */
            payout_run: number;
            /** @description An open payout run that must end before this settlement can be paid, or 0 */
            waits_for_run: number;
        };
        DocumentsIssued: {
            issued: boolean;
        };
        DocumentsSent: {
            queued: string[];
            without_address: string[];
            skipped: string[];
        };
        Done: {
            /** @enum {string} */
            verdict: "accepted" | "too_low" | "below_increment" | "not_open" | "closed" | "own_item" | "wrong_currency" | "unknown_sale" | "limit_exceeded" | "busy" | "bad_name" | "outbid" | "unknown_lot" | "not_registered" | "paused" | "withdrawn" | "far_above" | "refused";
            message: string;
            lot: components["schemas"]["LotView"] | null;
            paddle: number;
            invoice: number;
            remaining: number;
            code: string;
            doubts: components["schemas"]["Doubt"][];
        };
        Doubt: {
            code: string;
            message: string;
            wording: string;
            facts: string[];
            answer: string;
            otherwise: string;
        };
        DraftSummaries: {
            drafts: components["schemas"]["DraftSummary"][];
            warnings: components["schemas"]["LotWarning"][];
            left_out: components["schemas"]["LotWarning"][];
            credited_before_restore: string[];
            unconfirmed_vat: components["schemas"]["UnconfirmedVat"][];
            buyers_lost_in_restore: string[];
        };
        DraftSummary: {
            /** @enum {string} */
            kind: "invoice" | "credit_note" | "settlement" | "settlement_correction";
            corrects: string;
            recipient: string;
            person: number;
            paddle: number;
            lots: string[];
            total: components["schemas"]["Money"];
            lacks_vat_id: boolean;
            /** @description Includes the tax that a margin-scheme document does not show */
            tax: components["schemas"]["Money"];
            /** @description A lot has neither a tax treatment nor a tax rate */
            lacks_tax_treatment: boolean;
        };
        DuePayout: {
            settlement: components["schemas"]["DueSettlement"];
            bank_account: components["schemas"]["BankAccount"];
            account_changed: components["schemas"]["Time"];
            new_account: boolean;
            bounced: boolean;
            needs_csv: boolean;
            payable: boolean;
            proposed: boolean;
            warnings: components["schemas"]["LotWarning"][];
            paid_before: boolean;
            other_account: boolean;
            invalid_iban: boolean;
            needs_address: boolean;
            dismissed_debits: number[];
        };
        DuePayouts: {
            due: components["schemas"]["DuePayout"][];
            open_debits: components["schemas"]["DebitWarning"];
        };
        DueSettlement: {
            id: number;
            number: string;
            sale: string;
            person: number;
            name: string;
            balance: components["schemas"]["Money"];
            hold: string;
            unpaid: boolean;
            debt: number;
            returned: components["schemas"]["Time"];
        };
        /** @description Milliseconds */
        Duration: number;
        Election: {
            time: components["schemas"]["Time"];
            nodes: components["schemas"]["NodeSeen"][];
            voters: string[];
            gone: string[];
            before: components["schemas"]["GroupSeen"];
            after: components["schemas"]["GroupSeen"];
            steps: components["schemas"]["ElectionStep"][];
            /** @description Milliseconds until the next bid was answered, if one came within a second */
            answered: number | null;
        };
        ElectionStep: {
            /** @enum {string} */
            kind: "last_beat" | "silent" | "hand_over" | "token" | "rejected" | "question" | "answer" | "ask_vote" | "vote" | "view" | "ack";
            ms: number;
            from: string;
            to: string;
            term: string;
            candidate: string;
            promised: string[];
            label: string;
        };
        Eligibility: {
            person: number;
            lacks_email: boolean;
            lacks_address: boolean;
            leaving: boolean;
        };
        EnteredResult: {
            lot: string;
            paddle: number;
            price: number;
            lot_id: string;
            seen: components["schemas"]["SeenResult"] | null;
        };
        Extra: {
            id: number;
            sale: string;
            paddle: number;
            party: components["schemas"]["Party"];
            /** @enum {string} */
            kind: "lot" | "shipping" | "fee" | "discount" | "donation" | "royalty" | "goods" | "allowance" | "unsold";
            description: string;
            amount: number;
            treatment: string;
        };
        Fault: {
            node: string;
            /** @enum {string} */
            fault: "kill" | "freeze" | "cut" | "slow" | "heal";
        };
        FaultResult: {
            [key: string]: string;
        };
        FieldChange: {
            field: string;
            before: string;
            after: string;
        };
        Flight: {
            group: string;
            slot: components["schemas"]["Id"];
            hops: {
                kind: string;
                ms: number;
                node: string;
            }[];
        };
        Found: {
            items: components["schemas"]["ShopItem"][];
            matches: number[];
            next: components["schemas"]["Rank"] | null;
        };
        FoundBidder: {
            bidder: components["schemas"]["BidderEntry"];
            person: components["schemas"]["Person"] | null;
        };
        FoundBidders: {
            bidders: components["schemas"]["FoundBidder"][];
            /** @description The number of all bidders in the sale */
            registered: number;
            /** @description 0 on the last page; an earlier page can be empty */
            next: number;
        };
        FoundCardPayment: {
            payment: components["schemas"]["CardPayment"];
            /** @description The payer's name, or else the account */
            name: string;
        };
        FoundCardPayments: {
            payments: components["schemas"]["FoundCardPayment"][];
            /** @description 0 on the last page; an earlier page can be empty */
            next: number;
        };
        FoundLot: {
            sale: string;
            sale_title: string;
            lot: string;
            title: string;
            maker: string;
            /** @enum {string} */
            state: "planned" | "open" | "paused" | "sold" | "passed" | "withdrawn";
            /** @description The hammer price, current bid or starting bid. 0 for an unsold lot, and while a Dutch price falls */
            price: components["schemas"]["Money"];
            bids: number;
            estimate_low: number;
            estimate_high: number;
            /** @description When the sale closed, or else the lot's closing time, or else the sale's start. 0 if none is set */
            date: components["schemas"]["Time"];
            /** @description A path below the site's address, an https URL, or empty */
            thumbnail: string;
        };
        FoundLots: {
            lots: components["schemas"]["FoundLot"][];
            /** @description The number of matches on this page and all later ones. Counting stops at 1000 */
            count: number;
            /** @description Pass this as `after` to get the next page. Empty on the last page */
            next: string;
            /** @description The number of sales whose lots are not indexed yet, or may be outdated */
            pending_sales: number;
        };
        GroupSeen: {
            name: string;
            leader: string;
            /** @enum {string} */
            order: "" | "sequencer" | "rotating" | "raft";
            members: {
                name: string;
                last: components["schemas"]["Id"];
                hears: string[];
            }[];
        };
        HistoryRow: {
            ordinal: number;
            time: components["schemas"]["Time"];
            paddle: number;
            /** @description 0 if it is private */
            amount: number;
            /** @enum {string} */
            via: "online" | "absentee" | "floor" | "telephone";
            /** @description An earlier maximum bid beat this bid immediately */
            outbid: boolean;
            /** @description A maximum bid placed this bid in response to the bid with the same ordinal */
            automatic: boolean;
        };
        HouseAccount: {
            account_holder: string;
            iban: string;
            bic: string;
        };
        HouseAccountNow: {
            house: components["schemas"]["HouseAccount"];
        };
        HouseBoard: {
            place: components["schemas"]["Id"];
            now: components["schemas"]["Time"];
            about?: {
                since: components["schemas"]["Time"];
                recorded: boolean;
                takes_faults: boolean;
            };
            /** @description Nodes with an injected cut or slow fault */
            hurt?: {
                [key: string]: string;
            };
            moments?: {
                [key: string]: components["schemas"]["Moment"];
            };
            elections?: {
                [key: string]: components["schemas"]["Election"];
            };
            flight?: components["schemas"]["Flight"];
        };
        HouseProfile: {
            name: string;
            tagline: string;
            colour: string;
            address: string;
            email: string;
            phone: string;
            /** @description The logo's path, without the base path, or empty */
            logo: string;
            /** @description The pages that the house has written */
            pages: ("legal" | "privacy")[];
        };
        HouseProfileNow: {
            profile: components["schemas"]["SettingsHouseProfile"];
        };
        HouseRules: {
            accounts_required: boolean;
            bidders_approved: boolean;
            limit: components["schemas"]["Money"];
            zone: string;
        };
        HouseRulesNow: {
            rules: components["schemas"]["HouseRules"];
        };
        /** @description A 64-bit integer as a decimal string */
        Id: string;
        IgnoredTaxValue: {
            person: number;
            field: string;
            text: string;
        };
        IgnoredTaxValues: {
            values: components["schemas"]["IgnoredTaxValue"][];
        };
        ImportPlan: {
            known_fields: string[];
            columns: components["schemas"]["PlannedColumn"][];
            questions: components["schemas"]["PlanQuestion"][];
            rows: components["schemas"]["PlannedRow"][];
            remarks: string[];
            edition: number;
            ready: boolean;
            changed_addresses: string[];
            changed_accounts: string[];
            uploads: components["schemas"]["LotPhotoNames"][];
            unused_pictures: string[];
            remark_phrases: components["schemas"]["Phrase"][];
        };
        InvitedAccount: {
            exists: boolean;
        };
        InvitedGuest: {
            sale: string;
            name: string;
            email: string;
        };
        Invoice: {
            number: number;
            corrects: number;
            time: components["schemas"]["Time"];
            paddle: number;
            bidder: string;
            lines: components["schemas"]["InvoiceLine"][];
            credited: number;
            payments: components["schemas"]["Payment"][];
            head: components["schemas"]["InvoiceHead"] | null;
            name: string;
            corrects_name: string;
        };
        InvoiceHead: {
            letterhead: string;
            title: string;
            zone: string;
        };
        InvoiceLine: {
            lot: string;
            title: string;
            charges: components["schemas"]["Charges"];
            /** @enum {string} */
            taxed: "premium" | "both";
            tax_rate: number;
            tax_tenths: number;
        };
        InvoicedDonation: {
            id: number;
            amount: number;
        };
        Invoices: {
            invoices: components["schemas"]["Invoice"][];
            next: number;
        };
        Issuer: {
            party: components["schemas"]["Party"];
            bank: string;
            note: string;
            footer: string;
            tax_name: string;
            letter_paper: boolean;
            charity: boolean;
            due_days: number;
        };
        ItemGallery: {
            item: number;
            photos: components["schemas"]["Photo"][];
        };
        ItemNow: {
            item: components["schemas"]["ShopItem"];
        };
        ItemPhotos: {
            items: components["schemas"]["ItemGallery"][];
        };
        Items: {
            items: components["schemas"]["ShopItem"][];
            next: number | null;
        };
        Job: {
            id: number;
            /** @enum {string} */
            kind: "verify" | "reset" | "approved" | "outbid" | "closing" | "won" | "withdrawn" | "offered" | "invoice" | "credit_note" | "reminder" | "settlement";
            person: number;
            lots: components["schemas"]["LotId"][];
            document: string;
            queued: components["schemas"]["Time"];
            /** @enum {string} */
            state: "queued" | "sending" | "retrying" | "failed";
            attempts: number;
            due: components["schemas"]["Time"];
        };
        LedgerDelivery: {
            lot: string;
            paddle: number;
            /** @enum {string} */
            state: "waiting" | "collected" | "shipped";
            time: components["schemas"]["Time"];
            note: string;
        };
        LedgerDocumentSummaries: {
            documents: components["schemas"]["LedgerDocumentSummary"][];
        };
        LedgerDocumentSummary: {
            number: string;
            /** @enum {string} */
            kind: "invoice" | "credit_note" | "settlement" | "settlement_correction";
            sale: string;
            recipient: string;
            paddle: number;
            issued: components["schemas"]["Time"];
            due: components["schemas"]["Time"];
            total: components["schemas"]["Money"];
            balance: components["schemas"]["Money"];
            payments: components["schemas"]["LedgerPayment"][];
            lots: string[];
            /** @description The pledges and donations of an invoice that are not credited */
            donations: components["schemas"]["InvoicedDonation"][];
            zone: string;
            overdue: boolean;
            /** @description A payment before this day probably has a wrong date */
            sale_day: string;
            /** @description One entry for each of `payments` */
            payment_kinds: components["schemas"]["ClassifiedPayment"][];
            /** @description The open payout run that is paying this settlement, or 0 */
            payout_run: number;
            /** @description An open payout run that must end before this settlement can be paid, or 0 */
            waits_for_run: number;
        };
        LedgerDone: Record<string, never>;
        LedgerLine: {
            /** @enum {string} */
            kind: "lot" | "shipping" | "fee" | "discount" | "donation" | "royalty" | "goods" | "allowance" | "unsold";
            lot: string;
            description: string;
            quantity: number;
            amount: number;
            premium: number;
            amount_tax: number;
            premium_tax: number;
            treatment: components["schemas"]["Treatment"];
            fair_value: number;
            /** @enum {string} */
            ownership: "consigned" | "own" | "donated";
            extra: number;
            terms: components["schemas"]["LineTerms"] | null;
        };
        LedgerPayment: {
            id: number;
            document: number;
            time: components["schemas"]["Time"];
            amount: number;
            /** @enum {string} */
            method: "bank" | "cash" | "service" | "offset" | "terminal" | "cheque" | "netting";
            /** @enum {string} */
            state: "made" | "pending" | "declined" | "cancelling" | "cancelled";
            reference: string;
            reason: string;
        };
        Liked: {
            /** @enum {string} */
            verdict: "counted" | "bad_thing" | "bad_count" | "limit_exceeded";
            total: number;
            message: string;
        };
        LikelyDuplicate: {
            id: number;
            other_id: number;
            reason: string;
        };
        LikelyDuplicates: {
            duplicates: components["schemas"]["LikelyDuplicate"][];
        };
        Line: {
            number: number;
            slot: components["schemas"]["Id"];
            time: components["schemas"]["Time"];
            /** @enum {string} */
            kind: "said" | "entered" | "left" | "lapsed" | "notice" | "bid" | "going" | "closed" | "serving";
            who: string;
            text: string;
            node: components["schemas"]["Id"];
        };
        LineTerms: {
            tax_revision: number;
            commission: components["schemas"]["Band"][] | null;
            standing: components["schemas"]["Band"][] | null;
            vat: boolean | null;
        };
        LinkOutcome: {
            /** @enum {string} */
            verdict: "ok" | "link_invalid" | "no_address" | "already_verified" | "address_taken" | "wait";
            message: string;
        };
        LinkedInvoice: {
            number: string;
            balance: components["schemas"]["Money"];
            cancelled: boolean;
            paying: boolean;
            failed: boolean;
            checkout: string;
        };
        ListedGuest: {
            paddle: number;
            person: number;
            name: string;
            email: string;
            /** @enum {string} */
            status: "ready" | "invited" | "pending" | "has_login" | "no_address" | "shared_address" | "deleted" | "queue_full" | "consignor" | "blocked";
            notice: ("ready" | "invited" | "pending" | "has_login" | "no_address" | "shared_address" | "deleted" | "queue_full" | "consignor" | "blocked") | null;
            unverified: boolean;
        };
        ListedGuests: {
            guests: components["schemas"]["ListedGuest"][];
        };
        ListedJob: {
            job: components["schemas"]["Job"];
            email: string;
            reason: string;
        };
        ListedLot: components["schemas"]["LotTerms"] & {
            photo: components["schemas"]["Thumbnail"] | null;
        };
        Listing: {
            item: number;
            description: string;
            listed: boolean;
        };
        Listings: {
            listings: components["schemas"]["Listing"][];
        };
        LoggedIn: components["schemas"]["SessionNow"] & {
            token?: string;
        };
        LoggedOut: {
            sessions: number;
        };
        Login: {
            id: string;
            current: boolean;
            remembered: boolean;
            device: string;
            address: string;
            began: components["schemas"]["Time"];
            last_used: components["schemas"]["Time"];
            until: components["schemas"]["Time"];
        };
        LoginLinks: {
            offered: boolean;
        };
        Logins: {
            logins: components["schemas"]["Login"][];
            totp: boolean;
            totp_required: boolean;
            recovery_codes_left: number;
        };
        LotBilling: {
            premium: components["schemas"]["Band"][] | null;
            commission: components["schemas"]["Band"][] | null;
            tax_treatment: string;
            /** @enum {string} */
            ownership: "consigned" | "own" | "donated";
            /** @enum {string} */
            resale_right: "none" | "buyer" | "seller";
        };
        LotEntry: {
            terms: components["schemas"]["LotTerms"];
            view: components["schemas"]["LotView"];
            has_bids: boolean;
            photos: components["schemas"]["Photo"][];
        };
        LotFields: {
            fields: {
                /** @description A key of LotTerms */
                key: string;
                money: boolean;
                label: {
                    en: string;
                    de: string;
                };
            }[];
        };
        LotId: {
            sale: string;
            lot: string;
            bidder: string;
        };
        LotLabel: {
            lot: string;
            title: string;
            url: string;
            qr: string[];
        };
        LotLabels: {
            labels: components["schemas"]["LotLabel"][];
        };
        LotMove: {
            key: string;
            sale: string;
            lot: string;
            to: components["schemas"]["Destination"];
            started: components["schemas"]["Time"];
            follows: string;
            /** @enum {string} */
            state: "moving" | "moved" | "recalling" | "refused" | "recalled";
            version: number;
            item: number;
            reason: string;
            consignment: components["schemas"]["Consignment"] | null;
        };
        LotMoves: {
            moves: components["schemas"]["LotMove"][];
            next: number;
        };
        LotPhotoNames: {
            lot: string;
            names: string[];
            files: number[];
            replaced_picture: string;
        };
        LotRates: {
            /** @description Thousandths of a percent */
            hammer_rate: number;
            /** @description Thousandths of a percent */
            premium_rate: number;
            /** @description The fourth decimal of hammer_rate */
            hammer_tenths: number;
            /** @description The fourth decimal of premium_rate */
            premium_tenths: number;
            /** @description An invoice includes the tax in its amounts and does not show it */
            included: boolean;
            /** @description The quoted premium already contains its tax */
            gross_premium: boolean;
            /** @description The sale's tax rate applies */
            is_single_rate: boolean;
            wording: string;
            royalty: components["schemas"]["RoyaltyScale"];
        };
        LotResult: {
            lot: string;
            title: string;
            quantity: number;
            /** @enum {string} */
            state: "planned" | "open" | "paused" | "sold" | "passed" | "withdrawn";
            ended: components["schemas"]["Time"];
            hammer: number;
            paddle: number;
            buyer: components["schemas"]["Party"];
            consignor: components["schemas"]["Party"];
            /** @enum {string} */
            taxed: "premium" | "both";
            fair_value: number;
            billing: components["schemas"]["LotBilling"];
        };
        LotTerms: {
            number: string;
            title: string;
            seller: string;
            /** @enum {string} */
            kind: "english" | "dutch" | "sealed" | "vickrey";
            start_price: components["schemas"]["Money"];
            reserve: number;
            buy_now: number;
            steps: components["schemas"]["Row"][];
            floor: number;
            fall: number;
            every: components["schemas"]["Duration"];
            /** @enum {string} */
            taxed: "premium" | "both";
            quantity: number;
            description: string;
            estimate_low: number;
            estimate_high: number;
            picture: string;
            picture_hash: components["schemas"]["Bytes"];
            maker: string;
            category: string;
            condition: string;
            fair_value: number;
            marks: string;
            billing: components["schemas"]["LotBilling"];
            live: boolean | null;
            picture_files: string[] | null;
        };
        LotView: {
            number: string;
            /** @enum {string} */
            state: "planned" | "open" | "paused" | "sold" | "passed" | "withdrawn";
            price: components["schemas"]["Money"];
            enough: number;
            bids: number;
            leader: number;
            /** @enum {string} */
            reserve: "none" | "not_met" | "met" | "untold";
            start: components["schemas"]["Time"];
            end: components["schemas"]["Time"];
            calls: number;
            offered_to: number;
        };
        LotWarning: {
            /** @enum {string} */
            risk: "not_invoiced" | "unpaid" | "written_off" | "disputed" | "uncovered" | "paid_before";
            document: string;
            lots: string[];
            since_run: boolean;
        };
        MailDone: {
            /** @enum {string} */
            verdict: "ok" | "unknown" | "invalid" | "full";
            message: string;
            jobs: number;
        };
        MailJobs: {
            jobs: components["schemas"]["ListedJob"][];
            more: boolean;
        };
        MailPause: {
            paused: boolean;
            since: components["schemas"]["Time"];
            next_attempt: components["schemas"]["Time"];
            reason: string;
            held: number;
        };
        MailPreferences: {
            on: ("verify" | "reset" | "approved" | "outbid" | "closing" | "won" | "withdrawn" | "offered" | "invoice" | "credit_note" | "reminder" | "settlement")[];
            off: ("verify" | "reset" | "approved" | "outbid" | "closing" | "won" | "withdrawn" | "offered" | "invoice" | "credit_note" | "reminder" | "settlement")[];
        };
        MailStatus: {
            waiting: number;
            failed: number;
            sent: number;
            obsolete: number;
            oldest: components["schemas"]["Time"];
            next_due: components["schemas"]["Time"];
            last_taken: components["schemas"]["Time"];
        };
        MatchedPhotos: {
            lots: components["schemas"]["LotPhotoNames"][];
            unmatched: string[];
            ambiguous: string[];
            ambiguous_phrases: components["schemas"]["Phrase"][];
        };
        MergeConflict: {
            field: string;
            of_into: string;
            of_duplicate: string;
            takes_duplicate: boolean;
            is_fixed: boolean;
        };
        MergePreview: {
            duplicate: components["schemas"]["Person"];
            into: components["schemas"]["Person"];
            conflicts: components["schemas"]["MergeConflict"][];
            can_choose: boolean;
        };
        Mine: {
            paddle: number;
            limit: number;
            committed: number;
            lots: components["schemas"]["MyLot"][];
            next: number | null;
            other_paddles: number[];
        };
        Moment: {
            time: components["schemas"]["Time"];
            /** @description Ordered by node ID */
            nodes: components["schemas"]["NodeSeen"][];
            groups: components["schemas"]["GroupSeen"][];
            acknowledged: number;
            lost: number;
            doubled: number;
            violations: number;
            /** @description Messages that this server did not capture */
            missed: number;
        };
        Money: {
            minor: number;
            currency: string;
        };
        MyLot: {
            title: string;
            /** @enum {string} */
            taxed: "premium" | "both";
            view: components["schemas"]["LotView"];
            /** @enum {string} */
            fate: "waits" | "leads" | "outbid" | "won" | "lost" | "offered";
            highest: number;
        };
        NamesWithoutRole: {
            names: string[];
        };
        NewLotNumber: {
            lot: string;
            to: string;
        };
        NewLotNumbers: {
            numbers: components["schemas"]["NewLotNumber"][];
        };
        NewTotp: {
            /** @description In base32 */
            secret: string;
            /** @description The otpauth URI for an authenticator app */
            uri: string;
            /** @description The rows of the URI's QR code, in which 1 is a dark module */
            qr: string[];
            recovery_codes: string[];
        };
        NodeCount: {
            nodes: number;
            up: number;
            level: number;
        };
        NodeSeen: {
            name: string;
            alive: boolean;
        };
        Note: {
            slot: components["schemas"]["Id"];
            time: components["schemas"]["Time"];
            what: string;
            reason: string;
            bids: number;
            round: number;
            outcome: components["schemas"]["Bytes"];
        };
        Notice: {
            number: number;
            time: components["schemas"]["Time"];
            /** @enum {string} */
            occasion: "outbid" | "won" | "extended" | "withdrawn" | "offered" | "leads" | "revoked" | "reopened";
            to: number[];
            lot: string;
            title: string;
            price: components["schemas"]["Money"];
            end: components["schemas"]["Time"];
        };
        Notices: {
            notices: components["schemas"]["Notice"][];
            missed: number;
            upto: number;
            more: boolean;
            paddle: number;
        };
        Offer: {
            ordinal: number;
            slot: components["schemas"]["Id"];
            time: components["schemas"]["Time"];
            paddle: number;
            amount: number;
            maximum: boolean;
            session: components["schemas"]["Id"];
            request: components["schemas"]["Id"];
            /** @enum {string} */
            via: "online" | "absentee" | "floor" | "telephone";
        };
        OfficeDone: {
            extra: number;
            document: string;
            lots: string[];
        };
        OneClickForm: {
            /** @enum {string} */
            "List-Unsubscribe"?: "One-Click";
        };
        OpenBankLine: {
            id: number;
            date: string;
            amount: components["schemas"]["Money"];
            name: string;
            text: string;
            /** @description payment, payout, refund, reversal, run or link. Empty if there is no suggestion */
            book_as: string;
            /** @description Invoices or settlements */
            documents: components["schemas"]["BankShare"][];
            /** @description The payout run to confirm, or those that the line resembles */
            runs: number[];
            reason: string;
            has_unknown_word: boolean;
            /** @description The bank's part of a return, which is not booked */
            fee: number;
            /** @description The first open day, on which a line of the closed period is booked */
            moved_to: string;
            fingerprint: string;
            /** @description The names of the consignors whom a debit fits */
            people: string[];
            /** @description It is a debit that fits nothing, and so stops all payout runs */
            is_unmatched_debit: boolean;
        };
        OpenBankLineCount: {
            count: number;
        };
        OpenBankLines: {
            lines: components["schemas"]["OpenBankLine"][];
            open_invoices: components["schemas"]["BankOpenInvoice"][];
        };
        OpenBankTotal: {
            count: number;
            amount: components["schemas"]["Money"];
        };
        OpenDocument: {
            number: string;
            /** @enum {string} */
            kind: "invoice" | "credit_note" | "settlement" | "settlement_correction";
            sale: string;
            currency: string;
            owed: number;
        };
        OpenWork: {
            bank_lines: components["schemas"]["OpenBankTotal"][];
            payout_runs: components["schemas"]["UnconfirmedRun"][];
            uninvoiced: components["schemas"]["UninvoicedSale"][];
        };
        Outcome: {
            terms: components["schemas"]["LotTerms"];
            /** @enum {string} */
            state: "planned" | "open" | "paused" | "sold" | "passed" | "withdrawn";
            opened: components["schemas"]["Time"];
            voided: number[];
            buyer: number;
            price: number;
            offered_on: boolean;
            entered: boolean;
        };
        OutdatedPayouts: {
            transfers: number[];
            findings: components["schemas"]["RunFinding"][];
        };
        OwnDocument: {
            total: number;
            paid: number;
            /** @description What the buyer still owes, or the consignor is still owed */
            balance: number;
            statement: components["schemas"]["Statement"];
        };
        OwnDocuments: {
            documents: components["schemas"]["OwnDocument"][];
            /** @description 0 on the last page */
            next: number;
        };
        PaddleName: {
            paddle: number;
            name: string;
        };
        PaddleNames: {
            names: components["schemas"]["PaddleName"][];
        };
        Parties: {
            parties: components["schemas"]["SaleParty"][];
            next: number;
        };
        Party: {
            person: number;
            account: string;
            name: string;
            company: string;
            address: string;
            delivery_address: string;
            email: string;
            phone: string;
            vat_id: string;
            tax_exemption: string;
            language: string;
            key: components["schemas"]["PartyKey"];
        };
        PartyFinding: {
            finding: string;
            paddle: number;
            name: string;
            other: string;
            what: string;
        };
        PartyKey: {
            /** @enum {string} */
            kind: "none" | "person" | "account" | "name";
            person: number;
            name: string;
        };
        PartyReview: {
            sellers: components["schemas"]["SellerMatch"][];
            findings: components["schemas"]["PartyFinding"][];
        };
        PayerAddress: {
            street: string;
            postcode: string;
            town: string;
            country: string;
        };
        PayerAddressNow: {
            address: components["schemas"]["PayerAddress"];
        };
        Payment: {
            time: components["schemas"]["Time"];
            amount: number;
            /** @enum {string} */
            method: "bank" | "cash" | "service" | "offset";
            /** @enum {string} */
            state: "made" | "pending" | "declined" | "cancelling" | "cancelled";
            reference: string;
            reason: string;
        };
        Payout: {
            person: number;
            bank_account: components["schemas"]["BankAccount"];
            parts: components["schemas"]["PayoutPart"][];
            deducted: number;
            returned: boolean;
        };
        PayoutPart: {
            settlement: string;
            amount: number;
        };
        PayoutRun: {
            run: number;
            reference: string;
            /** @enum {string} */
            state: "open" | "confirmed" | "cancelled";
            created: components["schemas"]["Time"];
            day: string;
            total: components["schemas"]["Money"];
            sepa: boolean;
            house: components["schemas"]["HouseAccount"];
            count: number;
            transfers: components["schemas"]["Payout"][];
            moved_to: string;
        };
        PayoutRuns: {
            runs: components["schemas"]["PayoutRun"][];
            next: number;
        };
        People: {
            people: components["schemas"]["Person"][];
            next: number;
        };
        PeopleDocumentSummaries: {
            documents: components["schemas"]["PeopleDocumentSummary"][];
        };
        PeopleDocumentSummary: {
            number: string;
            /** @enum {string} */
            kind: "invoice" | "credit_note" | "settlement" | "settlement_correction";
            sale: string;
            recipient: string;
            paddle: number;
            issued: components["schemas"]["Time"];
            due: components["schemas"]["Time"];
            total: components["schemas"]["Money"];
            balance: components["schemas"]["Money"];
            payments: components["schemas"]["PeoplePayment"][];
            lots: string[];
            /** @description The pledges and donations of an invoice that are not credited */
            donations: components["schemas"]["InvoicedDonation"][];
            zone: string;
            overdue: boolean;
            /** @description A payment before this day probably has a wrong date */
            sale_day: string;
            /** @description One entry for each of `payments` */
            payment_kinds: components["schemas"]["ClassifiedPayment"][];
            /** @description The open payout run that is paying this settlement, or 0 */
            payout_run: number;
            /** @description An open payout run that must end before this settlement can be paid, or 0 */
            waits_for_run: number;
        };
        PeoplePayment: {
            id: number;
            document: number;
            time: components["schemas"]["Time"];
            amount: number;
            /** @enum {string} */
            method: "bank" | "cash" | "service" | "offset" | "terminal" | "cheque" | "netting";
            /** @enum {string} */
            state: "made" | "pending" | "declined" | "cancelling" | "cancelled";
            reference: string;
            reason: string;
        };
        Person: {
            id: number;
            account: string;
            details: components["schemas"]["Details"];
            staff: components["schemas"]["StaffNotes"];
            email_verified: boolean;
            approved: boolean;
            /** @enum {string} */
            state: "active" | "deleting" | "deleted";
            created: components["schemas"]["Time"];
            revision: number;
            merged_ids: number[];
            waits_for: string;
        };
        PersonLot: {
            sale: string;
            sale_title: string;
            title: string;
            view: components["schemas"]["LotView"];
            fate: ("waits" | "leads" | "outbid" | "won" | "lost" | "offered") | null;
        };
        PersonLots: {
            lots: components["schemas"]["PersonLot"][];
            registrations: components["schemas"]["PersonPaddle"][];
            next: number;
        };
        PersonPaddle: {
            sale: string;
            bidder: components["schemas"]["BidderEntry"];
        };
        PersonRef: {
            id: number;
            name: string;
        };
        Photo: {
            hash: components["schemas"]["Bytes"];
            name: string;
            type: string;
            small: components["schemas"]["PhotoFile"];
            medium: components["schemas"]["PhotoFile"];
            large: components["schemas"]["PhotoFile"];
            folders: number[];
        };
        PhotoFile: {
            hash: components["schemas"]["Bytes"];
            bytes: number;
            width: number;
            height: number;
        };
        PhotoRef: {
            hash: components["schemas"]["Bytes"];
        };
        PhotoReplacement: {
            earlier: components["schemas"]["PhotoRef"];
            later: components["schemas"]["PhotoRef"];
        };
        PhotosAfterImport: {
            /** @enum {string} */
            verdict: "accepted" | "too_low" | "below_increment" | "not_open" | "closed" | "own_item" | "wrong_currency" | "unknown_sale" | "limit_exceeded" | "busy" | "bad_name" | "outbid" | "unknown_lot" | "not_registered" | "paused" | "withdrawn" | "far_above" | "refused";
            message: string;
            lot: components["schemas"]["LotView"] | null;
            replaced: number;
            /** @description Photographs with the same name, which both stay */
            unclear: components["schemas"]["PhotoReplacement"][];
        };
        /** @description A message of an import, in a form that a client can translate */
        Phrase: {
            /** @description The English text with placeholders such as {0}, which may change between releases. If it is empty, join the values. If it is `field`, the value is the key of a field. */
            code: string;
            /** @description A string is verbatim text */
            values: (string | components["schemas"]["Phrase"])[];
        };
        PlanQuestion: {
            problem: string;
            column: number | null;
            blocks: boolean;
            problem_phrase: components["schemas"]["Phrase"];
        };
        PlannedColumn: {
            header: string;
            field: string;
            samples: string[];
        };
        PlannedResult: {
            row: number;
            lot: string;
            title: string;
            price: number;
            paddle: number;
            buyer: string;
            unchanged: boolean;
            problem: string;
            lot_id: string;
            problem_phrase: components["schemas"]["Phrase"];
        };
        PlannedRow: {
            row: number;
            finding: string;
            lot: string;
            title: string;
            remark: string;
            cells: string[];
            photos: string[];
            changes: components["schemas"]["FieldChange"][];
            replaces: boolean;
            remark_phrase: components["schemas"]["Phrase"];
        };
        Pledge: {
            id: number;
            paddle: number;
            amount: number;
        };
        Pledges: {
            pledges: components["schemas"]["Pledge"][];
            next: number;
        };
        Presentation: {
            description: string;
            video: string;
            cover: components["schemas"]["Photo"] | null;
            viewing: string;
            collection: string;
        };
        ProceedsPage: {
            proceeds: components["schemas"]["ShopProceeds"][];
            next: number;
        };
        ProductionGap: {
            code: string;
            message: string;
        };
        Profile: {
            /** @enum {string} */
            role: "usual" | "guest" | "bidder" | "seller" | "house";
            limit: components["schemas"]["Money"];
            alias: string;
            clerk: boolean;
            cashier: boolean;
        };
        ProviderInfo: {
            name: string;
            test: boolean;
            checkout: boolean;
        };
        Purchase: {
            number: number;
            key: string;
            buyer: string;
            lines: components["schemas"]["ShopLine"][];
            total: components["schemas"]["Money"];
            /** @enum {string} */
            state: "due" | "reserved" | "cancelling" | "paid" | "done" | "declined" | "expired";
            made: components["schemas"]["Time"];
            due: components["schemas"]["Time"];
            until: components["schemas"]["Time"];
            attempt: number;
        };
        PurchaseNow: {
            purchase: components["schemas"]["Purchase"];
        };
        Purchases: {
            purchases: components["schemas"]["Purchase"][];
            next: number | null;
        };
        Put: {
            id: number;
            revision: number;
            details: components["schemas"]["Details"];
            staff: components["schemas"]["StaffNotes"];
        };
        RaisedPaddle: {
            paddle: number;
            name: string;
            repeated: boolean;
        };
        RaisedPaddles: {
            paddles: components["schemas"]["RaisedPaddle"][];
        };
        Rank: {
            matches: number;
            item: number;
        };
        Rating: {
            seller: string;
            thumbs_up: number;
            thumbs_down: number;
        };
        Readiness: {
            gaps: components["schemas"]["ProductionGap"][];
            problems: components["schemas"]["ProductionGap"][];
        };
        Receipt: {
            sale: string;
            lot: string;
            bidder: string;
            currency: string;
            bid: components["schemas"]["Offer"];
            chain: components["schemas"]["Bytes"];
            signer: components["schemas"]["Bytes"];
            endorsement: components["schemas"]["Bytes"];
            signature: components["schemas"]["Bytes"];
        };
        Recipient: {
            name: string;
            address: components["schemas"]["Address"];
            phone: string;
        };
        RefundStatus: {
            key: string;
            amount: number;
            /** @enum {string} */
            state: "requested" | "pending" | "succeeded" | "failed";
            reason: string;
        };
        Refusal: {
            /** @description The kind of error, which several causes may share */
            verdict: string;
            /** @description A stable code for the cause, such as payment_exceeds_balance. The manual lists all codes under Error codes. */
            code: string;
            /** @description A human-readable explanation, which may change between releases */
            message: string;
            phrase?: components["schemas"]["Phrase"];
            /** @description With status 409, all doubts of a request that may be a mistake. If it is intended, send it again with each doubt's `answer` in `despite`, and with an `idempotency_key` if the request has that field. An `answer` passes only while the facts stay the same, and a `code` passes whatever they are. If `otherwise` is set, it is a second answer, which continues without the doubtful part. */
            doubts?: components["schemas"]["Doubt"][];
        };
        RegistrationRules: {
            /** @description A verified e-mail address */
            email: boolean;
            /** @description A billing address */
            address: boolean;
            /** @description Approval by staff */
            approval: boolean;
        };
        Reopenable: {
            lots: components["schemas"]["LotView"][];
            skipped: string[];
            disclosed: boolean;
        };
        ReportRow: {
            texts: string[];
            amounts: components["schemas"]["Money"][];
        };
        ReportTable: {
            /** @description The names of a row's texts, and then of its amounts */
            columns: string[];
            rows: components["schemas"]["ReportRow"][];
            /** @description One row for each currency */
            totals: components["schemas"]["ReportRow"][];
        };
        Restore: {
            series: string;
            time: components["schemas"]["Time"];
            invoices: number;
        };
        RestoreStatus: {
            restored: boolean;
        };
        ResultColumn: {
            header: string;
            field: string;
            samples: string[];
        };
        ResultImportPlan: {
            columns: components["schemas"]["ResultColumn"][];
            problem: string;
            rows: components["schemas"]["PlannedResult"][];
            remarks: string[];
            unclear: number[];
            problem_phrase: components["schemas"]["Phrase"];
            remark_phrases: components["schemas"]["Phrase"][];
            doubts: components["schemas"]["Doubt"][];
        };
        RoomReply: {
            /** @enum {string} */
            verdict: "done" | "unknown_room" | "bad_room" | "room_taken" | "bad_name" | "name_taken" | "not_present" | "bad_text" | "too_long" | "too_fast" | "muted" | "not_invited" | "not_moderator" | "room_full" | "limit_exceeded" | "bad_rules" | "bad_secret" | "edit_conflict";
            room: string;
            number: number;
            topic: components["schemas"]["Bytes"];
            wait: components["schemas"]["Duration"];
            present: number;
            rules: components["schemas"]["RoomRules"];
            message: string;
        };
        RoomRules: {
            keep: number;
            bytes: number;
            burst: number;
            pace: components["schemas"]["Duration"];
            lease: components["schemas"]["Duration"];
        };
        Row: {
            from: number;
            step: number;
        };
        RoyaltyScale: {
            currency: string;
            bands: components["schemas"]["Band"][];
            threshold: number;
            cap: number;
        };
        RunFinding: {
            problem: string;
            stops: boolean;
            transfer: number;
            message: string;
            warning: components["schemas"]["LotWarning"] | null;
            lines: number[];
        };
        SaleBoard: {
            place: components["schemas"]["Id"];
            now: components["schemas"]["Time"];
            /** @description The sale has a leader and a quorum */
            available?: boolean;
            sale?: components["schemas"]["SaleView"];
            /** @description The ISO 4217 exponent of the sale's currency */
            decimals?: number;
            /** @description The lot numbers in catalogue order */
            order?: string[];
            /** @description The lots, without descriptions and condition reports */
            lots?: {
                [key: string]: components["schemas"]["ListedLot"];
            };
            views?: {
                [key: string]: components["schemas"]["LotView"];
            };
            /** @description The latest note that this server has seen for each lot */
            notes?: {
                [key: string]: components["schemas"]["Note"];
            };
            likes?: {
                [key: string]: number;
            };
            /** @description The last 50 chat messages */
            lines?: {
                [key: string]: components["schemas"]["Line"];
            };
            /** @description Selective feed: the selection that now applies, or 0 in the first message */
            selection?: number;
            /** @description Selective feed: send this number back as `ack` to keep receiving messages */
            ack?: number;
            /** @description Selective feed: the milliseconds from the first message to this one */
            elapsed?: number;
            /** @description Selective feed: the newest six rows of the open lot's history */
            history?: {
                [key: string]: components["schemas"]["BidHistory"];
            };
            /** @description The number of visitors connected to this server */
            visitors?: number;
            /** @description The sale's time zone, or else the cluster's */
            zone?: string;
            draft?: boolean;
        };
        SaleBrief: {
            sale: string;
            /** @description False if the sale does not respond; ignore the other fields in that case */
            available: boolean;
            title: string;
            start: components["schemas"]["Time"];
            lots: number;
            planned: number;
            open: number;
            sold: number;
            draft: boolean;
            description: string;
            /** @description The hash of the cover, or else of the first lot's photograph, or empty */
            cover: string;
            /** @description The first end of a lot that has not ended, or else of any lot */
            closes: components["schemas"]["Time"];
            last_end: components["schemas"]["Time"];
            /** @description An auctioneer sells the lots */
            live: boolean;
            hammer: components["schemas"]["Money"];
            decimals: number;
            /** @description The sale's time zone, or else the cluster's */
            zone: string;
            /** @description When the sale was archived, or 0 */
            archived: components["schemas"]["Time"];
            /** @description Staff or a restore have paused the whole sale */
            paused: boolean;
        };
        SaleChanged: {
            sale: string;
        };
        SaleEntries: {
            extras: components["schemas"]["Extra"][];
            agreements: components["schemas"]["Agreement"][];
            deliveries: components["schemas"]["LedgerDelivery"][];
            next: number;
        };
        SaleList: {
            sales: components["schemas"]["SaleBrief"][];
            now: components["schemas"]["Time"];
            /** @description The number of matching sales on all pages */
            total: number;
            /** @description Pass it as from to get the next page; null on the last page */
            next: number | null;
            /** @description Sales may be missing, because the cluster is starting or has no quorum */
            outdated: boolean;
        };
        SaleParty: {
            paddle: number;
            name: string;
            key: components["schemas"]["PartyKey"];
            former: components["schemas"]["PartyKey"][];
            unconfirmed: boolean;
        };
        SaleTerms: {
            sale: string;
            title: string;
            currency: string;
            zone: string;
            letterhead: string;
            premium: components["schemas"]["Band"][];
            commission: components["schemas"]["Band"][];
            tax: number;
            tax_treatment: string;
            tax_tenths: number;
        };
        SaleView: {
            terms: components["schemas"]["Terms"];
            revision: number;
            edition: number;
            signer: components["schemas"]["Bytes"];
            start: components["schemas"]["Time"];
            paused: components["schemas"]["Time"];
            archived: components["schemas"]["Time"];
            lots: number[];
            bidders: number;
            hammer: number;
            live: string;
            notices: number;
            notes: components["schemas"]["Note"][];
            restores: components["schemas"]["Restore"][];
            presentation: components["schemas"]["Presentation"];
            first_end: components["schemas"]["Time"];
            last_end: components["schemas"]["Time"];
            closed: components["schemas"]["Time"];
            held: boolean;
            last_live: string;
        };
        SalesPayment: {
            id: number;
            document: number;
            time: components["schemas"]["Time"];
            amount: number;
            /** @enum {string} */
            method: "bank" | "cash" | "service" | "offset" | "terminal" | "cheque" | "netting";
            /** @enum {string} */
            state: "made" | "pending" | "declined" | "cancelling" | "cancelled";
            reference: string;
            reason: string;
        };
        Saved: {
            ids: number[];
            changed: boolean;
        };
        SearchResult: {
            /** @description Lot numbers, with the best matches first */
            lots: string[];
        };
        SeenPaddle: {
            paddle: number;
            name: string;
            limit: number;
        };
        SeenRecords: {
            duplicate: number;
            into: number;
        };
        SeenResult: {
            paddle: number;
            price: number;
        };
        SellerMatch: {
            seller: string;
            lots: number;
            person: number;
            name: string;
            is_account: boolean;
            candidates: number[];
            what: string;
        };
        ServerHealth: {
            /** @enum {string} */
            house: "nobody" | "staff" | "everybody";
        };
        Session: {
            session: components["schemas"]["Id"];
        };
        SessionNow: {
            account: string;
            until: components["schemas"]["Time"];
            profile: components["schemas"]["Profile"];
            remembered_use: components["schemas"]["Time"];
            totp_missing: boolean;
            eligibility: components["schemas"]["Eligibility"];
            began: components["schemas"]["Time"];
        };
        Settings: {
            issuer: components["schemas"]["Issuer"];
            tax: components["schemas"]["TaxTable"];
            revision: number;
        };
        SettingsDone: {
            changed: boolean;
        };
        SettingsHouseProfile: {
            name: string;
            tagline: string;
            colour: string;
            address: string;
            email: string;
            phone: string;
            legal: string;
            privacy: string;
            logo: components["schemas"]["Photo"] | null;
        };
        SettingsNow: {
            settings: components["schemas"]["Settings"];
        };
        SettingsVersion: {
            version: string;
        };
        SettlementWarnings: {
            warnings: components["schemas"]["LotWarning"][];
            hold: string;
            has_debit: boolean;
        };
        SettlementsIssued: {
            issued: boolean;
            unconfirmed_vat: components["schemas"]["UnconfirmedVat"][];
        };
        Setup: {
            needed: boolean;
        };
        Shipment: {
            seller: string;
            shipped: components["schemas"]["Time"];
            tracking: string;
        };
        ShopDone: {
            changed: boolean;
        };
        ShopItem: {
            id: number;
            seller: string;
            name: string;
            category: string;
            keywords: string[];
            /** @enum {string} */
            condition: "as_new" | "used";
            price: components["schemas"]["Money"];
            units: number;
            thumbs_up: number;
            thumbs_down: number;
        };
        ShopLine: {
            item: number;
            name: string;
            seller: string;
            units: number;
            price: components["schemas"]["Money"];
        };
        ShopProceeds: {
            id: number;
            purchase: number;
            item: number;
            invoice: string;
            goods: components["schemas"]["Consignment"];
            treatment: components["schemas"]["Treatment"];
            /** @enum {string} */
            state: "due" | "settling" | "settled" | "refunded" | "own" | "on_hold";
            settlement: string;
        };
        ShopProvider: {
            provider: components["schemas"]["ProviderInfo"];
        };
        SignInPolicy: {
            strong_passwords: boolean;
            minimum_length: number;
            staff_totp: boolean;
        };
        StaffNotes: {
            reference: string;
            notes: string;
        };
        StandingTerms: {
            person: number;
            commission: components["schemas"]["Band"][] | null;
            currency: string;
            vat: ("by_vat_id" | "yes" | "no") | null;
        };
        StandingTermsList: {
            terms: components["schemas"]["StandingTerms"][];
        };
        Statement: {
            document: components["schemas"]["Document"];
            credited: number;
            payments: components["schemas"]["LedgerPayment"][];
        };
        StoredBankLayouts: {
            layouts: components["schemas"]["BankLayout"][];
            next: number;
        };
        Story: {
            number: string;
            notes: components["schemas"]["Note"][];
            outcome: components["schemas"]["Outcome"] | null;
            keys: components["schemas"]["Bytes"][];
            chain: components["schemas"]["Bytes"];
            lot: components["schemas"]["LotEntry"];
        };
        TaxRule: {
            buyer: string;
            lot: string;
            treatment: string;
        };
        TaxTable: {
            title: string;
            example: boolean;
            treatments: components["schemas"]["Treatment"][];
            rules: components["schemas"]["TaxRule"][];
            services: string;
            shop: string;
            royalty: components["schemas"]["RoyaltyScale"];
        };
        Terms: {
            sale: string;
            title: string;
            limit: components["schemas"]["Money"];
            steps: components["schemas"]["Row"][];
            window: components["schemas"]["Duration"];
            cap: components["schemas"]["Duration"];
            factor: number;
            patience: components["schemas"]["Duration"];
            premium: components["schemas"]["Band"][];
            commission: components["schemas"]["Band"][];
            tax: number;
            zone: string;
            conditions: string;
            letterhead: string;
            secret: components["schemas"]["Bytes"];
            endorsement: components["schemas"]["Bytes"];
            full_disclosure: boolean;
            tax_treatment: string;
            tax_tenths: number;
        };
        TermsVersion: {
            version: string;
        };
        /** @description A lot's first photograph, with the dimensions of its small size */
        Thumbnail: {
            hash: components["schemas"]["Bytes"];
            width: number;
            height: number;
        };
        /** @description Milliseconds since 1970 by the cluster's clock; 0: none */
        Time: number;
        Total: {
            hammer: number;
            premium: number;
            tax: number;
            /** @description The artist's resale right */
            royalty: number;
            total: number;
            currency: string;
            /** @description On the premium, in thousandths of a percent */
            tax_rate: number;
            /** @enum {string} */
            taxed: "premium" | "both";
        };
        TransferBooked: {
            transfer: number;
            amount: number;
            documents: string[];
        };
        TransferPart: {
            document: string;
            amount: number;
        };
        Translation: {
            language: string;
            text: string;
        };
        Treatment: {
            name: string;
            hammer_rate: number;
            premium_rate: number;
            included: boolean;
            gross_premium: boolean;
            commission_rate: number;
            payout_rate: number;
            wording: string;
            translations: components["schemas"]["Translation"][];
            hammer_tenths: number;
            premium_tenths: number;
            commission_tenths: number;
            payout_tenths: number;
        };
        UnconfirmedRun: {
            run: number;
            day: string;
            total: components["schemas"]["Money"];
        };
        UnconfirmedVat: {
            person: number;
            name: string;
            tax: components["schemas"]["Money"];
            omitted: boolean;
        };
        UndatedRow: {
            row: number;
            text: string;
        };
        UninvoicedSale: {
            sale: string;
            amount: components["schemas"]["Money"];
            problem: string;
            prepaid: number;
        };
        UninvoicedSales: {
            sales: components["schemas"]["UninvoicedSale"][];
        };
        UploadedPhoto: {
            photo: components["schemas"]["Photo"];
        };
        Wanted: {
            item: number;
            units: number;
            price: components["schemas"]["Money"];
        };
        WatchedLot: {
            sale: string;
            sale_title: string;
            decimals: number;
            /** @description The sale's time zone, or else the cluster's */
            zone: string;
            lot: string;
            /** @description When the sale was paused, or 0 */
            paused: components["schemas"]["Time"];
            terms: components["schemas"]["ListedLot"];
            view: components["schemas"]["LotView"];
        };
        Watchlist: {
            now: components["schemas"]["Time"];
            lots: components["schemas"]["WatchedLot"][];
        };
    };
    responses: {
        /** @description The request failed. The body is a Refusal, sent as application/json. */
        FileRefused: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/*": components["schemas"]["Refusal"];
            };
        };
        /** @description The request failed. After status 504 its outcome is unknown. A rejected bid also has the fields of BidReply. */
        Refused: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Refusal"];
            };
        };
    };
    parameters: {
        /** @description An idempotency key of the form SESSION/NUMBER. A command that you retry with the same key, through any server, is applied once and returns the same response. */
        Request: string;
        /** @description Return a bearer token instead of setting a cookie. */
        Token: "1";
    };
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export type operations = Record<string, never>;
