using NetworkBackend.Formats.Prose;
using NetworkBackend.Keys;

namespace NetworkBackend.Notifications.SignInByMail;

/// <summary>
/// The wording of the e-mails to sign-in addresses. Links begin with the configured address, never with a request's
/// host.
/// </summary>
internal sealed class SignInMailTexts(IMailSender mailSender, IKeySecrets secrets) : ISingleton
{
    public static string SignInLinkKeyLabel(SignInMailbox mailbox) =>
        new PhraseSelector(mailbox.Language)["Innloggingslenke på e-post", "Sign-in link by e-mail"];

    /// <summary>It names no person, because the address may be mistyped.</summary>
    public MailMessage ConfirmationMail(SignInMailbox mailbox)
    {
        PhraseSelector say = new(mailbox.Language);
        var subject = say[
            "Bekreft innloggingsadressen din",
            "Stadfest innloggingsadressa di",
            "Confirm your sign-in address"
        ];
        var url =
            $"{mailSender.SiteUrl}/desk/{mailbox.Organisation}/innlogging/bekreft?kode={secrets.CodeFor(mailbox)}";
        var limits = say[
            "Lenken virker én gang, i 15 minutter, og bare i nettleseren der du ba om den.",
            "Lenka verkar éin gong, i 15 minutt, og berre i nettlesaren der du bad om henne.",
            "The link works once, expires after 15 minutes and must be opened in the browser you requested it from."
        ];
        var warning = say[
            "Har du ikke bedt om den? Da skal du ikke sende den videre til noen.",
            "Har du ikkje bede om henne? Då skal du ikkje sende henne vidare til nokon.",
            "If you did not request it, do not share it with anyone."
        ];
        var text = $"{subject}:\n{url}\n\n{limits}\n{warning}\n\n{DoNotReplyNotice(say)}\n";
        return new($"{mailbox.Id}/confirmation", mailbox.Address, subject, text);
    }

    public MailMessage SignInLinksMail(
        SignInMailbox mailbox,
        IReadOnlyList<(string Organisation, KeyView Key)> links,
        DateTimeOffset requested
    )
    {
        PhraseSelector say = new(mailbox.Language);
        var subject = say["Lenke for å logge inn", "Your sign-in link"];
        var list = string.Concat(links.Select(it => LinkParagraph(it.Organisation, it.Key, say)));
        var limits = say[
            "En lenke virker én gang. Åpne den på enheten du vil bruke.",
            "Ei lenke verkar éin gong. Opne henne på eininga du vil bruke.",
            "Each link can be used once. Open it on the device you want to sign in on."
        ];
        var warning = say[
            "Ikke send denne e-posten videre. Den som har lenken, kan logge inn som deg.",
            "Ikkje send denne e-posten vidare. Den som har lenka, kan logge inn som deg.",
            "Do not forward this e-mail. Anyone with the link can sign in as you."
        ];
        var unasked = say[
            "Har du ikke bedt om en lenke? Da kan du slette e-posten.",
            "Har du ikkje bede om ei lenke? Då kan du slette e-posten.",
            "If you did not request a link, you can ignore this e-mail."
        ];

        // The same links are another message when they are requested again, which mailboxes must not drop as a copy.
        var id = $"{string.Join('/', links.Select(it => it.Key.Id))}/{requested:O}";
        return new(id, mailbox.Address, subject, $"{list}{limits}\n{warning}\n{unasked}\n\n{DoNotReplyNotice(say)}\n");
    }

    /// <summary>It does not name the new address, because the old mailbox may have other readers by now.</summary>
    public MailMessage AddressReplacedMail(SignInMailbox mailbox, string organisation)
    {
        PhraseSelector say = new(mailbox.Language);
        var subject = say[
            "Innloggingsadressen din er byttet",
            "Innloggingsadressa di er bytt",
            "Your sign-in address has been changed"
        ];
        var fact = say[
            $"Du kan ikke lenger logge inn hos {organisation} med denne adressen, fordi en annen adresse er bekreftet.",
            $"Du kan ikkje lenger logge inn hos {organisation} med denne adressa, fordi ei anna adresse er stadfesta.",
            $"You can no longer use this address to sign in to {organisation}, because a new address has been confirmed."
        ];
        var advice = say[
            "Var det ikke deg? Be straks en leder eller den som drifter nettstedet, om å fjerne den nye adressen her:",
            "Var det ikkje deg? Be straks ein leiar eller den som driftar nettstaden, om å fjerne den nye adressa her:",
            "If this was not you, ask a leader or the site’s operator to remove the new address immediately:"
        ];
        var url = $"{mailSender.SiteUrl}/desk/{mailbox.Organisation}/kolleger";
        var text = $"{fact}\n\n{advice}\n{url}\n\n{DoNotReplyNotice(say)}\n";
        return new($"{mailbox.Id}/replacement", mailbox.Address, subject, text);
    }

    private static string DoNotReplyNotice(PhraseSelector say) =>
        say[
            "Svar på denne e-posten kommer ikke fram til senteret, så snakk med en leder der hvis du trenger hjelp.",
            "Svar på denne e-posten kjem ikkje fram til senteret, så snakk med ein leiar der om du treng hjelp.",
            "Replies to this e-mail do not reach your centre, so ask a leader there if you need help."
        ];

    private string LinkParagraph(string organisation, KeyView link, PhraseSelector say)
    {
        var heading = say[$"Logg inn hos {organisation}:", $"Sign in to {organisation}:"];
        var url = $"{mailSender.SiteUrl}/logg-inn?sprak={say.Language}&kode={link.Secret}";
        var end = MailDates.FormatTime(link.Request.Expires!.Value, say);
        var limit = say[
            $"Lenken virker til {end}.",
            $"Lenka verkar til {end}.",
            $"The link expires on {end}, Norwegian time."
        ];
        return $"{heading}\n{url}\n{limit}\n\n";
    }
}
