namespace SimGraph.Simulation.Interception.Races.Events;

/// <summary>
/// Names a method by its name and its number of parameters, such as "Add/1". An interface method, its implementations and its overrides
/// thus have one key.
/// </summary>
internal static class MethodKey
{
    public const string Enumerate = "GetEnumerator/0";

    /// <summary>Separates the assembly, the class and the key of an extension method.</summary>
    public const char Separator = '|';

    /// <summary>Begins the key in a call such as <c>base.Add(item)</c>, which bypasses overrides.</summary>
    public const char OfBase = '^';

    public static string Of(string name, int parameters) => $"{NameOf(name)}/{parameters}";

    /// <summary>Returns the plain name in a key, or in the name of an explicit implementation, which begins with its interface.</summary>
    public static string NameOf(string member) => member[(member.LastIndexOf('.') + 1)..].Split('/')[0];

    public static string OfExtension(string assembly, string type, string key) => $"{assembly}{Separator}{type}{Separator}{key}";

    /// <summary>Stands for the read of a field by another object, such as an enumerator.</summary>
    public static string OfField(string name) => $"/{name}";

    public static bool IsGetter(string key) => key.StartsWith("get_", StringComparison.Ordinal);
}
