using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Offerings;

/// <summary>Names what people can look for.</summary>
internal static class SoughtWords
{
    private static readonly ImmutableArray<(Sought What, string Name)> names =
        [(Sought.JustCome, "bare-kom"), (Sought.Groups, "grupper"), (Sought.Relatives, "parorende")];

    extension(Sought sought)
    {
        /// <summary>Its name in an address, as in <c>?hva=grupper</c>.</summary>
        public string Name => names.First(it => it.What == sought).Name;
    }

    extension(SiteWords words)
    {
        public string WhatDoYouSeek => words["Hva ser du etter?", "Kva ser du etter?"];
        public string AllOfIt => words["Alt", "Alt"];
        public string Of(Sought sought) => sought switch
        {
            Sought.JustCome => words["Bare kom", "Berre kom"],
            Sought.Groups => words["Grupper", "Grupper"],
            _ => words["Pårørende", "Pårørande"],
        };
    }

    /// <summary>Reads a name from an address; null for an unknown one.</summary>
    public static Sought? Read(string? name) => names.Where(it => it.Name == name).Select(it => (Sought?)it.What).FirstOrDefault();
}
