using System.Text.RegularExpressions;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>The graph has only directed edges, so an undirected edge of a file becomes one in each direction.</summary>
internal static partial class UndirectedEdges
{
    /// <summary>The property that is false on such edges.</summary>
    public const string Key = "directed";

    /// <summary>Adds <see cref="Key"/>, unless the file has such a property.</summary>
    public static PropertyMap Marked(PropertyMap properties) => properties.TryGet(Key, out _)
        ? properties
        : PropertyMap.Of([.. properties.Select(static one => (one.Key, one.Value)), (Key, PropertyValue.From(false))]);

    /// <summary>Whether the comments above an edge list call it undirected, as those of SNAP and KONECT do.</summary>
    public static bool AreDeclaredIn(string comments) => Undirected().IsMatch(comments) && !Directed().IsMatch(comments);

    [GeneratedRegex(@"\bundirected\b|^% *sym\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex Undirected();

    [GeneratedRegex(@"^[#% ]*directed (graph|network)\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex Directed();
}
