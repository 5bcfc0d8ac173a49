// A run reports only the names of source files, so that it is the same in every folder. Their paths come from the symbols.

using System.Globalization;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Finds the source files of the user's own assemblies. The symbols are read at the first question.</summary>
/// <param name="programs">The paths of programs or test assemblies.</param>
internal sealed partial class SourceFiles(IReadOnlyList<string> programs)
{
    [GeneratedRegex(@"(?<![\w.{}-])(?<name>[\w.{}-]+\.(cs|fs|vb|razor|cshtml)):(line )?(?<line>[0-9]{1,8})")]
    private static partial Regex Place { get; }

    private ILookup<string, SourceFile> ByName => field ??= programs.Where(File.Exists)
        .SelectMany(OwnAssemblies.Of, static (program, name) => Path.GetFullPath(Path.Join(Path.GetDirectoryName(program), $"{name}.dll")))
        .Distinct().SelectMany(FilesOf).ToLookup(static file => NameOf(file.Url));

    /// <summary>Returns the lines that a text names, as <c>Cart.cs:12</c> or in stack frames. An ambiguous name has no result.</summary>
    public IEnumerable<SourceLocation> In(string text) =>
        text.Split('\n').SelectMany(static line => Place.Matches(line), Find).OfType<SourceLocation>().Distinct();

    /// <summary>Returns the line of a frame; null if its file is unknown or ambiguous.</summary>
    public SourceLocation? At(SourceFrame frame) =>
        NameOf(frame.File ?? string.Empty) is [_, ..] name ? Find(name, frame.Line, context: $"{frame.Method} {frame.Path}") : null;

    private static string NameOf(string url) => Place.Match($"{url}:1").Groups["name"].Value;

    private SourceLocation? Find(string context, Match place) =>
        Find(place.Groups["name"].Value, int.Parse(place.Groups["line"].Value, CultureInfo.InvariantCulture), context);

    // Several files may have the same name. The context decides if it has the whole path, or a type that only one of them declares.
    private SourceLocation? Find(string name, int line, string context)
    {
        SourceFile[] files = [.. ByName[name].Where(file => file.Lines.Contains(line))];
        files = Preferring(files, file => context.Contains(file.Url, StringComparison.Ordinal));
        files = Preferring(files, file => file.Types.Any(type => Regex.IsMatch(context, $@"(?<![\w.]){Regex.Escape(type)}[.+\[](?!\w+:)")));
        return files.DistinctBy(static file => file.Url).ToArray() is [var only] ? only.Locate(line) : null;
    }

    private static SourceFile[] Preferring(SourceFile[] files, Predicate<SourceFile> fits) =>
        Array.FindAll(files, fits) is [_, ..] fitting ? fitting : files;

    private static IEnumerable<SourceFile> FilesOf(string assembly)
    {
        try
        {
            using var image = new PEReader(File.OpenRead(assembly));
            image.TryOpenAssociatedPortablePdb(assembly, OpenIfExists, out MetadataReaderProvider? symbols, out _);
            using (symbols)
            {
                return symbols is null ? [] : Read(assembly, image.GetMetadataReader(), symbols.GetMetadataReader());
            }
        }
        catch (Exception exception) when (exception is BadImageFormatException or IOException or UnauthorizedAccessException)
        {
            return [];
        }

        static Stream? OpenIfExists(string path) => File.Exists(path) ? File.OpenRead(path) : null;
    }

    private static SourceFile[] Read(string assembly, MetadataReader code, MetadataReader symbols)
    {
        Dictionary<DocumentHandle, SourceFile> files = [];
        foreach (DocumentHandle handle in symbols.Documents)
        {
            Document document = symbols.GetDocument(handle);
            files[handle] = new SourceFile(assembly, symbols.GetString(document.Name), symbols.GetBlobBytes(document.Hash));
        }

        foreach (TypeDefinition type in code.TypeDefinitions.Select(code.GetTypeDefinition))
        {
            string name = OutermostName(code, type);
            foreach (SequencePoint point in type.GetMethods().SelectMany(one => symbols.GetMethodDebugInformation(one).GetSequencePoints()))
            {
                files[point.Document].Lines.Add(point.StartLine);
                files[point.Document].Types.Add(name);
            }
        }

        return [.. files.Values];
    }

    private static string OutermostName(MetadataReader code, TypeDefinition type) => type.IsNested
        ? OutermostName(code, code.GetTypeDefinition(type.GetDeclaringType()))
        : $"{code.GetString(type.Namespace)}.{code.GetString(type.Name)}".TrimStart('.');

    private sealed record SourceFile(string Assembly, string Url, byte[] Hash)
    {
        public HashSet<int> Lines { get; } = [];

        public HashSet<string> Types { get; } = [];

        public SourceLocation? Locate(int line)
        {
            string[] paths = [.. Candidates().Where(File.Exists)];
            return Array.Find(paths, IsUnchanged) is { } same ? new(same, line)
                : paths.Contains(Url) ? new(Url, line) { IsOutdated = true } : null;
        }

        // A build for CI maps the root of its paths to /_/, and a built folder may have been moved.
        private IEnumerable<string> Candidates()
        {
            string[] parts = Url.Split('/', '\\');
            return from root in Ancestors(Path.GetDirectoryName(Assembly)).Union(Ancestors(Environment.CurrentDirectory))
                   from skipped in Enumerable.Range(0, parts.Length)
                   select Path.Join([root, .. parts[skipped..]]);
        }

        private static IEnumerable<string> Ancestors(string? folder) =>
            folder is null ? [] : Ancestors(Path.GetDirectoryName(folder)).Prepend(folder);

        private bool IsUnchanged(string path)
        {
            try
            {
                HashAlgorithmName algorithm = Hash.Length == SHA256.HashSizeInBytes ? HashAlgorithmName.SHA256 : HashAlgorithmName.SHA1;
                return CryptographicOperations.HashData(algorithm, File.ReadAllBytes(path)).SequenceEqual(Hash);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                return false;
            }
        }
    }
}
