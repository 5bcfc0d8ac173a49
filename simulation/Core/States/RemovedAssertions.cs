// Without the symbol DEBUG, the compiler leaves no trace of Debug.Assert in the IL. So the source of the model's methods is read.

using System.Diagnostics;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.States;

/// <summary>Finds the calls of <c>Debug.Assert</c> that a build has removed from the code of a model.</summary>
internal sealed class RemovedAssertions
{
    private const string Advice = "Use Invariant.Check, or build with -c Debug";

    private readonly Dictionary<string, string[]> _sources = [];
    private readonly HashSet<int> _located = [];

    public RemovedAssertions(ModelSurroundings surroundings)
    {
        ModelCode code = surroundings.Code;
        Type[] model = [.. ValueShape.LevelsOf(surroundings.Model.GetType())];
        foreach (IGrouping<Assembly, MethodBase> methods in code.Methods.GroupBy(static method => method.Module.Assembly))
        {
            if (code.LibraryCalls.Exists(call => call.Callee.DeclaringType == typeof(Debug) && call.Caller.Module.Assembly == methods.Key))
            {
                continue;
            }

            _located.Clear();
            SourceLines.Line? line = SourceLines.WithSymbols(
                methods.Key, symbols => methods.Select(method => Find(symbols, method)).FirstOrDefault(static found => found is not null));

            // The assertions of other assemblies are not the model's invariants.
            if (line is not null && !Array.Exists(model, level => level.Assembly == methods.Key))
            {
                Gaps.Add($"Not covered: Debug.Assert in {methods.Key.GetName().Name}, which this build has removed, as at {line}.");
            }
            else if (line is not null)
            {
                Obstacle ??= $"this build has removed the Debug.Assert at {line}, so it checks nothing. {Advice}";
            }
            else if (methods.Any(method => IsEmptyCheck(method, model) && !_located.Contains(method.MetadataToken)))
            {
                Obstacle ??= $"Check is empty in this build, as it is if it has only Debug.Assert. {Advice}";
            }
        }
    }

    /// <summary>Why the search is no pass; null if the model has all its assertions.</summary>
    public string? Obstacle { get; }

    /// <summary>Lines for the report of a pass.</summary>
    public List<string> Gaps { get; } = [];

    private static bool IsEmptyCheck(MethodBase method, Type[] model) =>
        ModelCode.SourceOf(method).Name == nameof(IStateSpace<,>.Check) && model.Contains(method.DeclaringType) && IsEmpty(method);

    private static bool IsEmpty(MethodBase method) => method.GetMethodBody()?.GetILAsByteArray() is [_];

    private static bool IsAssertion(string line) => line.Split("//")[0] is var code
        && (code.Contains("Debug.Assert(", StringComparison.Ordinal) || code.Contains("Debug.Fail(", StringComparison.Ordinal));

    private static SourceLines.Line? AssertionIn(string file, string[] source, int from, int to) =>
        from >= 0 && from < to && Array.FindIndex(source, from, to - from, IsAssertion) is >= 0 and var index ? new(file, index + 1) : null;

    private static Predicate<string> Names(string name) => line => line.Contains($" {name}", StringComparison.Ordinal);

    private SourceLines.Line? Find(MetadataReader symbols, MethodBase method)
    {
        (Type type, string name) = ModelCode.SourceOf(method);
        SequencePoint[] points = SourceLines.PointsOf(symbols, MetadataTokens.MethodDefinitionHandle(method.MetadataToken));
        if (points is [])
        {
            // Such a method has lost its whole expression body, and with it its place.
            return !IsEmpty(method) ? null : symbols.Documents.Select(document => SourceOf(symbols, document)).Select(source =>
            {
                int start = Array.FindIndex(source.Lines, Names(type.Name.Split('`')[0]));
                int member = start < 0 ? -1 : Array.FindIndex(source.Lines, start, Names(name));
                return AssertionIn(source.File, source.Lines, member, source.Lines.Length);
            }).FirstOrDefault(static found => found is not null);
        }

        (string file, string[] lines) = SourceOf(symbols, points[0].Document);
        (int first, int last) = (points.Min(static one => one.StartLine), points.Max(static one => one.EndLine));
        if (last > lines.Length)
        {
            return null;
        }

        // A removed statement has no point, so the method may begin before its first one.
        _located.Add(method.MetadataToken);
        bool isLambda = method.Name.StartsWith('<');
        int declaration = Array.FindLastIndex(lines, first - 1, line => Names(name)(line) || (isLambda && Names("=>")(line)));
        return AssertionIn(file, lines, declaration < 0 ? first - 1 : declaration, last);
    }

    private (string File, string[] Lines) SourceOf(MetadataReader symbols, DocumentHandle document)
    {
        string file = symbols.GetString(symbols.GetDocument(document).Name);
#pragma warning disable RS0030 // A search is not simulated.
        string[] lines = _sources.GetValueOrDefault(file) ?? (_sources[file] = File.Exists(file) ? File.ReadAllLines(file) : []);
#pragma warning restore RS0030
        return (file, lines);
    }
}
