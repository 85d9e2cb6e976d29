// Written by `npm run types` in tests/web.
export type paths = Record<string, never>;
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /** @description A 64-bit integer as a decimal string */
        Id: string;
        /** @description Milliseconds since 1970 by the cluster's clock; 0: none */
        Time: number;
        /** @description Milliseconds */
        Duration: number;
        /** @description Hexadecimal */
        Bytes: string;
        Refusal: {
            /** @description A stable error code */
            verdict: string;
            /** @description A human-readable explanation, which may change between releases */
            message: string;
        };
        Session: {
            session: components["schemas"]["Id"];
        };
        LoggedIn: components["schemas"]["SessionNow"] & {
            token?: string;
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
            /** @description The number of visitors connected to this server */
            visitors?: number;
            /** @description The sale's time zone, or else the cluster's */
            zone?: string;
            draft?: boolean;
        };
        NodeSeen: {
            name: string;
            alive: boolean;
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
        Flight: {
            group: string;
            slot: components["schemas"]["Id"];
            hops: {
                kind: string;
                ms: number;
                node: string;
            }[];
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
        ListedLot: components["schemas"]["LotTerms"] & {
            photo: components["schemas"]["Thumbnail"] | null;
        };
        /** @description A lot's first photograph, with the dimensions of its small size */
        Thumbnail: {
            hash: components["schemas"]["Bytes"];
            width: number;
            height: number;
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
        LotRates: {
            /** @description Thousandths of a percent */
            hammer_rate: number;
            /** @description Thousandths of a percent */
            premium_rate: number;
            /** @description The fourth decimal of hammer_rate */
            hammer_tenths?: number;
            /** @description The fourth decimal of premium_rate */
            premium_tenths?: number;
            /** @description An invoice includes the tax in its amounts and does not show it */
            included: boolean;
            /** @description The quoted premium already contains its tax */
            gross_premium: boolean;
            /** @description The sale's tax rate applies */
            is_single_rate: boolean;
            wording: string;
            royalty: components["schemas"]["RoyaltyScale"];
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
        BidHistory: {
            bids: number;
            /** @description Each amount is the price that the bid produced */
            at_prices: boolean;
            /** @description There are older rows */
            more: boolean;
            /** @description The newest comes first */
            rows: components["schemas"]["HistoryRow"][];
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
            lots: (components["schemas"]["MyLot"] & {
                terms: components["schemas"]["ListedLot"];
            })[];
        };
        WatchedLot: {
            sale: string;
            sale_title: string;
            decimals: number;
            /** @description The sale's time zone, or else the cluster's */
            zone: string;
            lot: string;
            terms: components["schemas"]["ListedLot"];
            view: components["schemas"]["LotView"];
        };
        SaleList: {
            sales: components["schemas"]["SaleBrief"][];
            now: components["schemas"]["Time"];
        };
        AccountBids: {
            now: components["schemas"]["Time"];
            sales: components["schemas"]["BidsInSale"][];
        };
        RegistrationRules: {
            /** @description A verified e-mail address */
            email: boolean;
            /** @description A billing address */
            address: boolean;
            /** @description Approval by staff */
            approval: boolean;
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
        Watchlist: {
            now: components["schemas"]["Time"];
            lots: components["schemas"]["WatchedLot"][];
        };
        Money: {
            minor: number;
            currency: string;
        };
        Row: {
            from: number;
            step: number;
        };
        Band: {
            from: number;
            rate: number;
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
        Note: {
            slot: components["schemas"]["Id"];
            time: components["schemas"]["Time"];
            what: string;
            reason: string;
            bids: number;
            round: number;
            outcome: components["schemas"]["Bytes"];
        };
        Restore: {
            series: string;
            time: components["schemas"]["Time"];
            invoices: number;
        };
        PhotoFile: {
            hash: components["schemas"]["Bytes"];
            bytes: number;
            width: number;
            height: number;
        };
        Photo: {
            hash: components["schemas"]["Bytes"];
            name: string;
            type: string;
            small: components["schemas"]["PhotoFile"];
            medium: components["schemas"]["PhotoFile"];
            large: components["schemas"]["PhotoFile"];
        };
        Presentation: {
            description: string;
            video: string;
            cover: components["schemas"]["Photo"] | null;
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
        LotBilling: {
            premium: components["schemas"]["Band"][] | null;
            commission: components["schemas"]["Band"][] | null;
            tax_treatment: string;
            /** @enum {string} */
            ownership: "consigned" | "own" | "donated";
            /** @enum {string} */
            resale_right: "none" | "buyer" | "seller";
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
        LotEntry: {
            terms: components["schemas"]["LotTerms"];
            view: components["schemas"]["LotView"];
            has_bids: boolean;
            photos: components["schemas"]["Photo"][];
        };
        Story: {
            number: string;
            notes: components["schemas"]["Note"][];
            outcome: components["schemas"]["Outcome"] | null;
            keys: components["schemas"]["Bytes"][];
            chain: components["schemas"]["Bytes"];
            lot: components["schemas"]["LotEntry"];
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
        Bids: {
            bids: components["schemas"]["Offer"][];
            voided: number[];
            next: number;
            at_prices: boolean;
            outbid: number[];
        };
        Chain: {
            value: components["schemas"]["Bytes"];
        };
        Done: {
            /** @enum {string} */
            verdict: "accepted" | "too_low" | "below_increment" | "not_open" | "closed" | "own_item" | "wrong_currency" | "unknown_sale" | "limit_exceeded" | "busy" | "bad_name" | "outbid" | "unknown_lot" | "not_registered" | "paused" | "withdrawn" | "far_above" | "refused";
            message: string;
            lot: components["schemas"]["LotView"] | null;
            paddle: number;
            invoice: number;
            remaining: number;
        };
        BidReply: {
            /** @enum {string} */
            verdict: "accepted" | "too_low" | "below_increment" | "not_open" | "closed" | "own_item" | "wrong_currency" | "unknown_sale" | "limit_exceeded" | "busy" | "bad_name" | "outbid" | "unknown_lot" | "not_registered" | "paused" | "withdrawn" | "far_above" | "refused";
            slot: components["schemas"]["Id"];
            ordinal: number;
            lot: components["schemas"]["LotView"] | null;
            message: string;
            chain: components["schemas"]["Bytes"];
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
        MyLot: {
            title: string;
            /** @enum {string} */
            taxed: "premium" | "both";
            view: components["schemas"]["LotView"];
            /** @enum {string} */
            fate: "waits" | "leads" | "outbid" | "won" | "lost" | "offered";
            highest: number;
        };
        Mine: {
            paddle: number;
            limit: number;
            committed: number;
            lots: components["schemas"]["MyLot"][];
            next: number | null;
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
        Charges: {
            hammer: number;
            premium: number;
            tax: number;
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
        InvoiceHead: {
            letterhead: string;
            title: string;
            zone: string;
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
        Invoices: {
            invoices: components["schemas"]["Invoice"][];
            next: number;
        };
        RoomRules: {
            keep: number;
            bytes: number;
            burst: number;
            pace: components["schemas"]["Duration"];
            lease: components["schemas"]["Duration"];
        };
        RoomReply: {
            /** @enum {string} */
            verdict: "done" | "unknown_room" | "bad_room" | "room_taken" | "bad_name" | "name_taken" | "not_present" | "bad_text" | "too_long" | "too_fast" | "muted" | "not_invited" | "not_moderator" | "room_full" | "limit_exceeded" | "bad_rules" | "bad_secret";
            room: string;
            number: number;
            topic: components["schemas"]["Bytes"];
            wait: components["schemas"]["Duration"];
            present: number;
            rules: components["schemas"]["RoomRules"];
            message: string;
        };
        PartyKey: {
            /** @enum {string} */
            kind: "none" | "person" | "account" | "name";
            person: number;
            name: string;
        };
        BidderEntry: {
            paddle: number;
            name: string;
            limit: number;
            accepted: components["schemas"]["Time"];
            person: number;
            party: components["schemas"]["PartyKey"];
        };
        Bidders: {
            total: number;
            bidders: components["schemas"]["BidderEntry"][];
        };
        Liked: {
            /** @enum {string} */
            verdict: "counted" | "bad_thing" | "bad_count" | "limit_exceeded";
            total: number;
            message: string;
        };
        AccountDone: {
            changed: boolean;
        };
        Profile: {
            /** @enum {string} */
            role: "usual" | "guest" | "bidder" | "seller" | "house";
            limit: components["schemas"]["Money"];
            alias: string;
            clerk: boolean;
        };
        Eligibility: {
            person: number;
            lacks_email: boolean;
            lacks_address: boolean;
            leaving: boolean;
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
        Logins: {
            logins: components["schemas"]["Login"][];
            totp: boolean;
            totp_required: boolean;
            recovery_codes_left: number;
        };
        SignInPolicy: {
            strong_passwords: boolean;
            minimum_length: number;
            staff_totp: boolean;
        };
        Setup: {
            needed: boolean;
        };
        Account: {
            name: string;
            made: components["schemas"]["Time"];
            profile: components["schemas"]["Profile"];
            aliases: string[];
            totp: boolean;
        };
        AccountNow: {
            account: components["schemas"]["Account"];
        };
        CartLine: {
            item: number;
            units: number;
        };
        CartNow: {
            lines: components["schemas"]["CartLine"][];
        };
        Rating: {
            seller: string;
            thumbs_up: number;
            thumbs_down: number;
        };
        Categories: {
            categories: string[];
            next: string | null;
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
        Rank: {
            matches: number;
            item: number;
        };
        Found: {
            items: components["schemas"]["ShopItem"][];
            matches: number[];
            next: components["schemas"]["Rank"] | null;
        };
        Items: {
            items: components["schemas"]["ShopItem"][];
            next: number | null;
        };
        Listing: {
            item: number;
            description: string;
            listed: boolean;
        };
        Listings: {
            listings: components["schemas"]["Listing"][];
        };
        ItemGallery: {
            item: number;
            photos: components["schemas"]["Photo"][];
        };
        ItemPhotos: {
            items: components["schemas"]["ItemGallery"][];
        };
        ItemNow: {
            item: components["schemas"]["ShopItem"];
        };
        ShopLine: {
            item: number;
            name: string;
            seller: string;
            units: number;
            price: components["schemas"]["Money"];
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
        Wanted: {
            item: number;
            units: number;
            price: components["schemas"]["Money"];
        };
        Address: {
            street: string;
            postcode: string;
            city: string;
            region: string;
            country: string;
        };
        Recipient: {
            name: string;
            address: components["schemas"]["Address"];
            phone: string;
        };
        Purchases: {
            purchases: components["schemas"]["Purchase"][];
            next: number | null;
        };
        Checkout: {
            key: string;
            url: string;
            expires: components["schemas"]["Time"];
        };
        Checkouts: {
            checkouts: components["schemas"]["Checkout"][];
        };
        ProviderInfo: {
            name: string;
            test: boolean;
            checkout: boolean;
        };
        ShopProvider: {
            provider: components["schemas"]["ProviderInfo"];
        };
        Decline: {
            key: string;
            reason: string;
        };
        Declines: {
            declines: components["schemas"]["Decline"][];
        };
        Shipment: {
            seller: string;
            shipped: components["schemas"]["Time"];
            tracking: string;
        };
        Delivery: {
            purchase: number;
            recipient: components["schemas"]["Recipient"] | null;
            shipments: components["schemas"]["Shipment"][];
        };
        Deliveries: {
            deliveries: components["schemas"]["Delivery"][];
        };
        ShopDone: {
            changed: boolean;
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
        StaffNotes: {
            reference: string;
            notes: string;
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
        People: {
            people: components["schemas"]["Person"][];
            next: number;
        };
        Saved: {
            ids: number[];
            changed: boolean;
        };
        AddressChange: {
            email: string;
        };
        LinkOutcome: {
            /** @enum {string} */
            verdict: "ok" | "link_invalid" | "no_address" | "already_verified" | "address_taken" | "wait";
            message: string;
        };
        MailPreferences: {
            on: ("verify" | "reset" | "approved" | "outbid" | "closing" | "won" | "withdrawn" | "offered" | "invoice" | "credit_note" | "reminder" | "settlement")[];
            off: ("verify" | "reset" | "approved" | "outbid" | "closing" | "won" | "withdrawn" | "offered" | "invoice" | "credit_note" | "reminder" | "settlement")[];
        };
        RefundStatus: {
            key: string;
            amount: number;
            /** @enum {string} */
            state: "requested" | "pending" | "succeeded" | "failed";
            reason: string;
        };
        DisputeStatus: {
            key: string;
            amount: number;
            /** @enum {string} */
            state: "open" | "won" | "lost";
            reason: string;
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
        Statement: {
            document: components["schemas"]["Document"];
            credited: number;
            payments: components["schemas"]["LedgerPayment"][];
        };
        RoyaltyScale: {
            currency: string;
            bands: components["schemas"]["Band"][];
            threshold: number;
            cap: number;
        };
        Catalogue: {
            lots: components["schemas"]["LotEntry"][];
        };
        PhotoRef: {
            hash: components["schemas"]["Bytes"];
        };
        Put: {
            id: number;
            revision: number;
            details: components["schemas"]["Details"];
            staff: components["schemas"]["StaffNotes"];
        };
        PersonRef: {
            id: number;
            name: string;
        };
        MailPause: {
            paused: boolean;
            since: components["schemas"]["Time"];
            next_attempt: components["schemas"]["Time"];
            reason: string;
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
        Settings: {
            issuer: components["schemas"]["Issuer"];
            tax: components["schemas"]["TaxTable"];
            revision: number;
        };
        SettingsNow: {
            settings: components["schemas"]["Settings"];
        };
        OfficeDone: {
            extra: number;
            document: string;
            lots: string[];
        };
        LedgerDone: Record<string, never>;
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
        Agreement: {
            sale: string;
            paddle: number;
            party: components["schemas"]["Party"];
            tax_status: string;
            commission: components["schemas"]["Band"][] | null;
        };
        LedgerDelivery: {
            lot: string;
            paddle: number;
            /** @enum {string} */
            state: "waiting" | "collected" | "shipped";
            time: components["schemas"]["Time"];
            note: string;
        };
        SaleEntries: {
            extras: components["schemas"]["Extra"][];
            agreements: components["schemas"]["Agreement"][];
            deliveries: components["schemas"]["LedgerDelivery"][];
            next: number;
        };
        DocumentsSent: {
            queued: string[];
            without_address: string[];
            skipped: string[];
        };
        AccountNumber: {
            account: string;
            tax_code: string;
            number: string;
        };
        AccountNumbers: {
            numbers: components["schemas"]["AccountNumber"][];
        };
        CardNow: {
            payment: components["schemas"]["CardPayment"];
            refund: string;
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
        HouseRules: {
            accounts_required: boolean;
            bidders_approved: boolean;
            limit: components["schemas"]["Money"];
            zone: string;
        };
        HouseRulesNow: {
            rules: components["schemas"]["HouseRules"];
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
        HouseProfileNow: {
            profile: components["schemas"]["SettingsHouseProfile"];
        };
        SettingsDone: {
            changed: boolean;
        };
        SaleChanged: {
            sale: string;
        };
        Destination: {
            sale: string;
            number: string;
            price: number;
            lister: string;
            lister_manages: boolean;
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
        };
        LotMoves: {
            moves: components["schemas"]["LotMove"][];
            next: number;
        };
        LotPhotoNames: {
            lot: string;
            names: string[];
        };
        MatchedPhotos: {
            lots: components["schemas"]["LotPhotoNames"][];
            unmatched: string[];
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
        PartyFinding: {
            finding: string;
            paddle: number;
            name: string;
            other: string;
            what: string;
        };
        PartyReview: {
            sellers: components["schemas"]["SellerMatch"][];
            findings: components["schemas"]["PartyFinding"][];
        };
        LikelyDuplicate: {
            id: number;
            other_id: number;
            reason: string;
        };
        LikelyDuplicates: {
            duplicates: components["schemas"]["LikelyDuplicate"][];
        };
        DocumentsIssued: {
            issued: boolean;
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
        };
        DocumentSummaries: {
            documents: components["schemas"]["DocumentSummary"][];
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
        Consignment: {
            terms: components["schemas"]["SaleTerms"];
            lot: components["schemas"]["LotResult"];
            epoch: string;
            version: number;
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
        ProceedsPage: {
            proceeds: components["schemas"]["ShopProceeds"][];
            next: number;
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
        };
        LedgerDocumentSummaries: {
            documents: components["schemas"]["LedgerDocumentSummary"][];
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
        };
        PeopleDocumentSummaries: {
            documents: components["schemas"]["PeopleDocumentSummary"][];
        };
        NodeCount: {
            nodes: number;
            up: number;
        };
        PlannedColumn: {
            header: string;
            field: string;
            samples: string[];
        };
        PlanQuestion: {
            problem: string;
            column: number | null;
            blocks: boolean;
        };
        FieldChange: {
            field: string;
            before: string;
            after: string;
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
        };
        ImportPlan: {
            known_fields: string[];
            columns: components["schemas"]["PlannedColumn"][];
            questions: components["schemas"]["PlanQuestion"][];
            rows: components["schemas"]["PlannedRow"][];
            remarks: string[];
            edition: number;
            ready: boolean;
        };
        ColumnMapping: {
            column: number;
            field: string;
        };
        CellFix: {
            row: number;
            column: number;
            text: string;
        };
        IgnoredTaxValue: {
            person: number;
            field: string;
            text: string;
        };
        IgnoredTaxValues: {
            values: components["schemas"]["IgnoredTaxValue"][];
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
    };
    responses: {
        /** @description The request failed. The body is a Refusal in JSON. */
        FileRefused: {
            headers: {
                [name: string]: unknown;
            };
            content?: never;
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
    requestBodies: {
        /** @description A JPEG, PNG, GIF, WebP, TIFF, HEIC or AVIF file of up to 50 MB and 100 megapixels */
        Photograph: {
            content: {
                "application/octet-stream": string;
            };
        };
    };
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export type operations = Record<string, never>;
