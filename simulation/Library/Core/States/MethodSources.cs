using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.States;

#pragma warning disable RS0030 // It reads the model's source files, outside of any simulated run.

/// <summary>Finds the text of methods through their symbols, including the statements that have left no IL.</summary>
internal sealed class MethodSources
{
    private readonly Dictionary<Assembly, Symbols?> _symbols = [];
    private readonly Dictionary<string, string[]> _files = [];

    public static bool IsEmpty(MethodBase method) => method.GetMethodBody()?.GetILAsByteArray() is [_];

    /// <summary>The lines from the declaration of a method to its last statement; none if its source is not found.</summary>
    public IEnumerable<(SourceLines.Line Line, string Text)> LinesOf(MethodBase method)
    {
        Assembly assembly = method.Module.Assembly;
        if (!_symbols.TryGetValue(assembly, out Symbols? symbols))
        {
            _symbols[assembly] = symbols = SourceLines.WithSymbols(assembly, Read);
        }

        if (symbols?.Spans.GetValueOrDefault(method.MetadataToken) is not { } span)
        {
            // An empty method has lost its whole expression body, and with it its place.
            return symbols is null || !IsEmpty(method) ? [] : symbols.Files.SelectMany(file => ExpressionBodyIn(file, method));
        }

        string[] lines = TextOf(span.File, assembly);
        if (span.Last >= lines.Length)
        {
            return [];
        }

        // A removed statement has no place, so the method may begin before its first one.
        string name = ModelCode.SourceOf(method).Name;
        int declaration = Array.FindLastIndex(lines, span.First, line => Names(line, name) || (IsLambda(method) && Names(line, "=>")));
        return Numbered(span.File, lines, declaration < 0 ? span.First : declaration, span.Last);
    }

    private static bool IsLambda(MethodBase method) => method.Name.StartsWith('<');

    private static bool Names(string line, string name) =>
        line.Contains($" {name}", StringComparison.Ordinal) || line.Contains($">.{name}(", StringComparison.Ordinal);

    private static IEnumerable<(SourceLines.Line Line, string Text)> Numbered(string file, string[] lines, int first, int last) =>
        Enumerable.Range(first, last - first + 1).Select(index => (new SourceLines.Line(file, index + 1), lines[index]));

    private static Symbols Read(MetadataReader symbols)
    {
        var files = symbols.Documents.ToDictionary(static one => one, one => symbols.GetString(symbols.GetDocument(one).Name));
        Dictionary<int, Span> spans = [];
        foreach (MethodDefinitionHandle method in symbols.MethodDebugInformation.Select(static one => one.ToDefinitionHandle()))
        {
            if (SourceLines.PointsOf(symbols, method) is [var first, ..] points)
            {
                spans[MetadataTokens.GetToken(method)] = new Span(
                    files[first.Document], points.Min(static one => one.StartLine) - 1, points.Max(static one => one.EndLine) - 1);
            }
        }

        return new Symbols([.. files.Values], spans);
    }

    /// <summary>A build for CI replaces the root of its paths with <c>/_/</c>. That root is a folder above the assembly.</summary>
    private static IEnumerable<string> PathsOf(string file, Assembly assembly)
    {
        yield return file;
        if (file.Split('/', 3) is ["", ['_', ..], string relative])
        {
            for (string? root = Path.GetDirectoryName(assembly.Location); root is not null; root = Path.GetDirectoryName(root))
            {
                yield return Path.Join(root, relative);
            }
        }
    }

    /// <summary>Searches the text after the first mention of the method's type. A lambda can be anywhere in that text.</summary>
    private IEnumerable<(SourceLines.Line Line, string Text)> ExpressionBodyIn(string file, MethodBase method)
    {
        (Type type, string name) = ModelCode.SourceOf(method);
        string[] lines = TextOf(file, type.Assembly);
        int Find(int from, Predicate<string> isMeant) => from < 0 ? -1 : Array.FindIndex(lines, from, isMeant);
        int start = Find(0, line => Names(line, type.Name.Split('`')[0]));
        int first = Find(start, line => Names(line, name) && (IsLambda(method) || line.Contains("void ", StringComparison.Ordinal)));
        int last = IsLambda(method) ? lines.Length - 1 : Find(first, static line => line.Contains(';', StringComparison.Ordinal));
        return first < 0 || last < 0 ? [] : Numbered(file, lines, first, last);
    }

    private string[] TextOf(string file, Assembly assembly) => _files.GetValueOrDefault(file)
        ?? (_files[file] = PathsOf(file, assembly).FirstOrDefault(File.Exists) is { } path ? File.ReadAllLines(path) : []);

    /// <summary>The lines of the first and the last statement of a method, counted from 0.</summary>
    private sealed record Span(string File, int First, int Last);

    /// <summary>The source files of an assembly, and the spans by the tokens of their methods.</summary>
    private sealed record Symbols(string[] Files, Dictionary<int, Span> Spans);
}
