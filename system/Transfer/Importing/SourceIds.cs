namespace SimGraph.Transfer.Importing;

/// <summary>Qualifies node ids from files with their id space, so that ids in different spaces never collide.</summary>
internal static class SourceIds
{
    /// <summary>Separates the id space from the id; it cannot occur in the name of a space.</summary>
    public const char Separator = '\0';

    /// <summary>Qualifies an id with its space. All files without a named space share the unnamed one.</summary>
    public static string In(string space, string id) => space.Length == 0 ? id : $"{space}{Separator}{id}";
}
