<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">
<CstmrCdtTrfInitn><GrpHdr><MsgId>PAY3-1799564074559</MsgId><CreDtTm>2027-01-10T06:54:34Z</CreDtTm><NbOfTxs>1</NbOfTxs><CtrlSum>156.08</CtrlSum><InitgPty><Nm>Moor GmbH</Nm></InitgPty></GrpHdr>
<PmtInf><PmtInfId>PAY3-1799564074559</PmtInfId><PmtMtd>TRF</PmtMtd><BtchBookg>true</BtchBookg><NbOfTxs>1</NbOfTxs><CtrlSum>156.08</CtrlSum><PmtTpInf><SvcLvl><Cd>SEPA</Cd></SvcLvl></PmtTpInf><ReqdExctnDt><Dt>2027-01-10</Dt></ReqdExctnDt><Dbtr><Nm>Moor GmbH</Nm><PstlAdr><StrtNm>Musterkai 12</StrtNm><PstCd>20457</PstCd><TwnNm>Hamburg</TwnNm><Ctry>DE</Ctry></PstlAdr></Dbtr><DbtrAcct><Id><IBAN>DE89370400440532013000</IBAN></Id></DbtrAcct><DbtrAgt><FinInstnId><Othr><Id>NOTPROVIDED</Id></Othr></FinInstnId></DbtrAgt><ChrgBr>SLEV</ChrgBr>
<CdtTrfTxInf><PmtId><EndToEndId>PAY3-1799564074559-1</EndToEndId></PmtId><Amt><InstdAmt Ccy="EUR">156.08</InstdAmt></Amt><Cdtr><Nm>Dora Falk</Nm></Cdtr><CdtrAcct><Id><IBAN>GB82WEST12345698765432</IBAN></Id></CdtrAcct><RmtInf><Ustrd>summer-S0001</Ustrd></RmtInf></CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn>
</Document>
