namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>The texts of the page that explains how to follow the news.</summary>
internal sealed record FollowingWords(
    string Title, string Lead, string Reader, string WhatIsAReader, string GetOne, string CopyThis, string PasteIt, string Calendar, string CalendarText,
    string Email, string EmailText, string EmailLink, string Less, string Topics, string Centres, string Networks, string AllInOneFile)
{
    private static readonly FollowingWords bokmal = new(
        Title: "Følg nyhetene",
        Lead: "Få nytt fra sentrene uten å gå inn hit. Du trenger ikke oppgi navn eller e-postadresse.",
        Reader: "I en nyhetsleser",
        WhatIsAReader: "En nyhetsleser er en app som henter nytt fra nettsteder du velger selv.",
        GetOne: "Hent en nyhetsleser, for eksempel Feedly eller Thunderbird.",
        CopyThis: "Kopier denne adressen:",
        PasteIt: "Lim den inn der appen spør hva du vil følge.",
        Calendar: "I kalenderen",
        CalendarText: "Da ser du det som skjer på sentrene, ved siden av dine egne avtaler.",
        Email: "På e-post",
        EmailText: "Vi har ikke nyhetsbrev, for da måtte vi lagre hvem som leser her. Spør gjerne senteret ditt hva som skjer.",
        EmailLink: "Finn et senter",
        Less: "Følg bare ett senter eller ett tema",
        Topics: "Temaer",
        Centres: "Sentre",
        Networks: "Nettverk",
        AllInOneFile: "Alle listene i én fil (OPML)");

    private static readonly FollowingWords nynorsk = new(
        Title: "Følg nyheitene",
        Lead: "Få nytt frå sentera utan å gå inn hit. Du treng ikkje oppgi namn eller e-postadresse.",
        Reader: "I ein nyheitslesar",
        WhatIsAReader: "Ein nyheitslesar er ein app som hentar nytt frå nettstader du vel sjølv.",
        GetOne: "Hent ein nyheitslesar, til dømes Feedly eller Thunderbird.",
        CopyThis: "Kopier denne adressa:",
        PasteIt: "Lim ho inn der appen spør kva du vil følgje.",
        Calendar: "I kalenderen",
        CalendarText: "Då ser du det som skjer på sentera, ved sida av dine eigne avtalar.",
        Email: "På e-post",
        EmailText: "Vi har ikkje nyheitsbrev, for då måtte vi lagre kven som les her. Spør gjerne senteret ditt kva som skjer.",
        EmailLink: "Finn eit senter",
        Less: "Følg berre eitt senter eller eitt tema",
        Topics: "Tema",
        Centres: "Senter",
        Networks: "Nettverk",
        AllInOneFile: "Alle listene i éi fil (OPML)");

    private static readonly FollowingWords english = new(
        Title: "Follow the news",
        Lead: "Get news from the centres without visiting this site. You need not give a name or an e-mail address.",
        Reader: "In a feed reader",
        WhatIsAReader: "A feed reader is an app that fetches news from the sites that you choose.",
        GetOne: "Get a feed reader, such as Feedly or Thunderbird.",
        CopyThis: "Copy this address:",
        PasteIt: "Paste it where the app asks what you want to follow.",
        Calendar: "In your calendar",
        CalendarText: "You see what is on at the centres beside your own appointments.",
        Email: "By e-mail",
        EmailText: "There is no newsletter, because we would have to store who reads here. Ask your centre what is on.",
        EmailLink: "Find a centre",
        Less: "Follow one centre or one topic only",
        Topics: "Topics",
        Centres: "Centres",
        Networks: "Networks",
        AllInOneFile: "All lists in one file (OPML)");

    /// <summary>The texts in a language. Readers of Sámi get Norwegian.</summary>
    public static FollowingWords ForLanguage(string language) => language switch
    {
        "nn" => nynorsk,
        "en" => english,
        _ => bokmal,
    };
}
