using NetworkBackend.Agendas;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Offerings;

/// <summary>Names what people can look for.</summary>
internal static class SoughtCategoryWords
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
        public string WhatDoYouSeek => words["Hva ser du etter?", "Kva ser du etter?", "What are you looking for?"];
        public string AllOfIt => words["Alt", "Alt", "Everything"];
        public string LabelOf(Sought sought) => sought switch
        {
            Sought.JustCome => words["Bare kom", "Berre kom", "Drop in"],
            Sought.Groups => words["Grupper", "Grupper", "Groups"],
            _ => words["Pårørende", "Pårørande", "Family and friends"],
        };
    }

    /// <summary>Reads a name from an address; null for an unknown one.</summary>
    public static Sought? Parse(string? name) => names.Where(it => it.Name == name).Select(it => (Sought?)it.What).FirstOrDefault();
}
