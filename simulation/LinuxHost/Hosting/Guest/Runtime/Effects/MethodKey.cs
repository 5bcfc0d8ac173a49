using Mono.Cecil;

namespace SimGraph.Hosting.Guest.Runtime.Effects;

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

    public static string Of(MethodReference method) => $"{NameOf(method.Name)}/{method.Parameters.Count}";

    /// <summary>Returns the plain name in a key, or in the name of an explicit implementation, which begins with its interface.</summary>
    public static string NameOf(string member) => member[(member.LastIndexOf('.') + 1)..].Split('/')[0];

    public static string OfExtension(MethodDefinition method) =>
        $"{method.Module.Assembly.Name.Name}{Separator}{method.DeclaringType.FullName}{Separator}{Of(method)}";

    /// <summary>Stands for the read of a field by another object, such as an enumerator.</summary>
    public static string OfField(string name) => $"/{name}";

    public static bool IsGetter(string key) => key.StartsWith("get_", StringComparison.Ordinal);
}
