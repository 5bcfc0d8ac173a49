// Without its symbol, a call of Debug.Assert or of another [Conditional] method leaves no trace in the IL. So the source of the model's
// methods is read.

using System.Diagnostics;
using System.Reflection;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.States;

/// <summary>Finds the assertions that a build has removed from the code of a model.</summary>
internal sealed class RemovedAssertions
{
    private const string Advice = "Use Invariant.Check, or build with -c Debug";

    private const BindingFlags Declared =
        BindingFlags.Instance | BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly string[] OfFramework = ["Debug.Assert", "Debug.Fail", "Contract.Assert"];

    private readonly MethodSources _sources = new();

    public RemovedAssertions(ModelSurroundings surroundings)
    {
        ModelCode code = surroundings.Code;
        Type[] model = [.. ValueShape.LevelsOf(surroundings.Model.GetType())];
        ILookup<Assembly, MethodBase> byAssembly = code.Methods.ToLookup(static method => method.Module.Assembly);

        // A name that the IL still calls is not removed. A plain Assert is that of `using static`.
        string[] others =
        [
            .. byAssembly.SelectMany(static one => ConditionalMethodsOf(one.Key)).Where(method => CanFail(method, model[0]))
                .Select(static method => method.Name).Append(nameof(Debug.Assert))
                .Except(code.Methods.Concat(code.LibraryCalls.Select(static call => call.Callee)).Select(static method => method.Name)),
        ];
        foreach (IGrouping<Assembly, MethodBase> methods in byAssembly)
        {
            bool isDebug = code.LibraryCalls.Exists(
                call => call.Callee.DeclaringType == typeof(Debug) && call.Caller.Module.Assembly == methods.Key);
            bool hasModel = Array.Exists(model, level => level.Assembly == methods.Key);
            if (FindCall(methods, isDebug ? others : [.. OfFramework, .. others]) is not (string name, SourceLines.Line line))
            {
                Obstacle ??= hasModel && !isDebug ? JudgeWithoutSource(methods, model) : null;
            }
            else if (hasModel)
            {
                Obstacle ??= $"this build has removed the {name} at {line}, so it checks nothing. {Advice}";
            }
            else
            {
                // The assertions of other assemblies are not the model's invariants.
                Gaps.Add($"Not covered: {name} in {methods.Key.GetName().Name}, which this build has removed, as at {line}.");
            }
        }
    }

    /// <summary>Why the search is no pass; null if the model has all its assertions.</summary>
    public string? Obstacle { get; }

    /// <summary>Lines for the report of a pass.</summary>
    public List<string> Gaps { get; } = [];

    private static IEnumerable<MethodInfo> ConditionalMethodsOf(Assembly assembly)
    {
        Type?[] types;
        try
        {
            types = assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException partly)
        {
            types = partly.Types;
        }

        return types.SelectMany(static type => type?.GetMethods(Declared) ?? [])
            .Where(static method => UsedMembers.IfLoadable(() => method.GetCustomAttributes<ConditionalAttribute>())?.Any() == true);
    }

    /// <summary>Tells an assertion from a method that only writes a log.</summary>
    private bool CanFail(MethodInfo conditional, Type model)
    {
        var code = new ModelCode(model);
        code.Add(conditional);
        code.Complete();
        return code.Calls(static callee => callee.DeclaringType is { } type
                && (type.IsAssignableTo(typeof(Exception)) || !ValueShape.IsOfFramework(type) || callee.Name == nameof(Debug.Assert)))
            || FindCall(code.Methods, OfFramework) is not null;
    }

    private (string Name, SourceLines.Line Line)? FindCall(IEnumerable<MethodBase> methods, string[] names)
    {
        var call = new Regex($@"\b({string.Join('|', names.Select(Regex.Escape))})\(", RegexOptions.CultureInvariant);
        foreach ((SourceLines.Line line, string text) in names is [] ? [] : methods.SelectMany(_sources.LinesOf))
        {
            if (call.Match(text.Split("//")[0]) is { Success: true } match)
            {
                return (match.Groups[1].Value, line);
            }
        }

        return null;
    }

    /// <summary>Returns an obstacle or notes a gap, if the source of <c>Check</c> is not on this machine.</summary>
    private string? JudgeWithoutSource(IEnumerable<MethodBase> methods, Type[] model)
    {
        MethodBase? check = methods.FirstOrDefault(method => ModelCode.SourceOf(method).Name == nameof(IStateSpace<,>.Check)
            && model.Contains(method.DeclaringType) && !_sources.LinesOf(method).Any());
        if (check is not null && MethodSources.IsEmpty(check))
        {
            return $"Check is empty in this build, as it is if it has only Debug.Assert. {Advice}";
        }

        Gaps.AddRange(check is null ? [] : ["Not covered: a Debug.Assert that this build has removed; the source of Check is not here."]);
        return null;
    }
}
