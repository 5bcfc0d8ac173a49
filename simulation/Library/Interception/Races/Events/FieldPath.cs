namespace SimGraph.Simulation.Interception.Races.Events;

/// <summary>The way from an object to one of its parts. For example, "/_table/_rows/*" is an element of <c>_table._rows</c>.</summary>
internal static class FieldPath
{
    public const string Self = "";

    /// <summary>The first argument of an extension method. It is treated like an inner object, because its type is not known.</summary>
    public const string Extended = "/this";

    private const string Element = "/*";

    // Stands for all steps beyond Depth.
    private const string Further = "/+";

    // Follows the name of a field that holds a struct or a number.
    private const char OfStruct = '&';
    private const int Depth = 3;

    public static string To(string owner, string field, bool isInline) => Extend(owner, isInline ? $"/{field}{OfStruct}" : $"/{field}");

    public static string ToElement(string array) => Extend(array, Element);

    /// <summary>Turns a path that starts at <see cref="Extended"/> into one that starts at the owner of that object.</summary>
    public static string? Rebase(string? path, string inner) =>
        path is null ? null : FieldsOf(path).Aggregate(inner, static (owner, name) => Extend(owner, $"/{name}"));

    public static string RootOf(string path) => path.Length > 0 && path.IndexOf('/', 1) is > 0 and int end ? path[..end] : path;

    public static bool IsInArray(string path) => path.Contains(Element, StringComparison.Ordinal);

    /// <summary>Whether the path leads to another object through fields of classes only, so that it can be followed at run time.</summary>
    public static bool IsInnerObject(string path) => path != Self && path.AsSpan().IndexOfAny('*', '+', OfStruct) < 0;

    public static string[] FieldsOf(string path) =>
        path[(RootOf(path) == Extended ? Extended.Length : 0)..].Split('/', StringSplitOptions.RemoveEmptyEntries);

    // A loop through a linked list would extend a path for ever.
    private static string Extend(string path, string step)
    {
        if (path.EndsWith(Further, StringComparison.Ordinal))
        {
            return path;
        }

        return path + (path.AsSpan().Count('/') < Depth ? step : Further);
    }
}
