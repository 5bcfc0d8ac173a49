using System.Text.RegularExpressions;

namespace SimGraph.Tests.Layers;

/// <summary>A top-level type, as its source file declares it.</summary>
/// <param name="Namespace">Empty for the global namespace.</param>
/// <param name="Name">The name without type parameters.</param>
/// <param name="Folders">The folders between the project and the file.</param>
/// <param name="Imports">The namespaces that the file imports.</param>
/// <param name="IsBesidePublicType">Whether the file declares a public type, whose namespace must never change.</param>
internal sealed partial record SourceType(string Namespace, string Name, string[] Folders, string[] Imports, bool IsBesidePublicType)
{
    public static IEnumerable<SourceType> AllIn(string project)
    {
        string root = RepositoryFiles.Find(project);
        return from file in Directory.GetFiles(root, "*.cs", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
               let folders = Path.GetRelativePath(root, file).Split(Path.DirectorySeparatorChar)[..^1]
               where folders is not ["bin" or "obj", ..]
               from type in Parse(File.ReadAllText(file), folders)
               select type;
    }

    private static IEnumerable<SourceType> Parse(string text, string[] folders)
    {
        string space = NamespaceLine().Match(text).Groups[1].Value;
        string[] imports = [.. UsingLine().Matches(text).Select(static line => line.Groups[1].Value)];
        MatchCollection declarations = Declaration().Matches(text);
        bool hasPublicType = declarations.Any(static one => one.Groups["access"].Value == "public");
        return declarations.Select(one => new SourceType(space, one.Groups["name"].Value, folders, imports, hasPublicType));
    }

    [GeneratedRegex(@"^namespace ([\w.]+);", RegexOptions.Multiline)]
    private static partial Regex NamespaceLine();

    [GeneratedRegex(@"^using (?:static )?([\w.]+);", RegexOptions.Multiline)]
    private static partial Regex UsingLine();

    [GeneratedRegex(
        @"^(?<access>public|internal) (?:[a-z]+ )*(?:class|struct|record|enum|interface|delegate \S+) (?<name>\w+)",
        RegexOptions.Multiline)]
    private static partial Regex Declaration();
}
