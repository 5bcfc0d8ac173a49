using System.Reflection;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.States;
using SimGraph.Simulation.TextFiles;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Commands.States;

/// <summary><c>simgraph states --assembly</c>: searches a user's protocols, or replays a script.</summary>
/// <param name="assembly">The path, as the user gave it.</param>
/// <param name="wanted">The name of one class; null for all.</param>
/// <param name="terminal">Gets the verdicts.</param>
internal sealed class ProtocolRun(string assembly, string? wanted, Terminal terminal)
{
    private const string Searchable = "public class that is a Protocol or an IStateSpace, and has a public constructor without parameters";

    public required ProtocolBounds Bounds { get; init; }

    public required string Artifacts { get; init; }

    private string Command => $"{ReproduceCommand.Invocation()} {StatesCommand.Name} --assembly {ReproduceCommand.QuotePath(assembly)}";

    public int Search(int statesMax, CancellationToken stop)
    {
        List<ViolationClass> classes = [];
        foreach (Type type in Select(wanted))
        {
            ModelVerdict verdict;
            using (var progress = new SearchProgress(terminal) { Output = terminal.Error })
            {
                void Show(int states, int depth) => progress.Show($"{type.Name}, {Quantity.Count(states, "state")}, depth {depth}");
                verdict = With(type, model => model.Search(new StateSearchOptions { StatesMax = statesMax, Progress = Show }, stop));
            }

            terminal.Out.WriteLine(verdict.TextFor(type.Name));
            if (verdict.HasScript)
            {
                Save(type, verdict);
            }

            classes.AddRange(verdict.Class is { } found ? [found] : []);
            if (terminal.Interrupted.IsCancellationRequested)
            {
                break;
            }
        }

        bool isInconclusive = classes.RemoveAll(static found => found == ViolationClass.Harness) > 0;
        return CommandExit.CodeOf(classes, terminal.Interrupted.IsCancellationRequested, isInconclusive);
    }

    public int Replay(string path)
    {
        StateScript script = Read(path);
        Type type = Select(wanted ?? script.Model)[0];
        ModelVerdict verdict = With(type, model => model.Replay(script, terminal.Interrupted));
        terminal.Out.WriteLine(verdict.TextFor(type.Name));
        if (verdict.Class is null)
        {
            terminal.Out.WriteLine($"Other executions may still fail. Search them: {Command} --protocol {type.FullName}");
        }

        return verdict.Class == ViolationClass.Harness && terminal.Interrupted.IsCancellationRequested
            ? ExitCodes.Interrupted
            : CommandExit.CodeOf(verdict.Class is { } found ? [found] : []);
    }

    private static StateScript Read(string path)
    {
        try
        {
            using FileStream file = File.OpenRead(path);
            return StateScript.Parse(TextFile.Lines(file, Path.GetFileName(path)));
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or ArgumentException or UsageException)
        {
            throw new UsageException($"--replay: {path}: {(Directory.Exists(path) ? "it is a folder" : problem.Message)}");
        }
    }

    /// <summary>All types of an assembly, so that a protocol that is not public does not go unmentioned.</summary>
    private static Type[] TypesBeside(Type[] exported)
    {
        try
        {
            return exported is [var any, ..] ? any.Assembly.GetTypes() : [];
        }
        catch (ReflectionTypeLoadException partly)
        {
            return [.. partly.Types.OfType<Type>()];
        }
    }

    private Type[] Select(string? name)
    {
        Type[] models = [.. TypesBeside(ScenarioAssembly.ExportedTypes(assembly))
            .Where(static type => !type.IsAbstract && UserModel.IsModel(type))
            .OrderBy(static type => type.FullName, StringComparer.Ordinal)];
        Type[] usable = Array.FindAll(
            models,
            static type => type is { IsVisible: true, ContainsGenericParameters: false } && type.GetConstructor([]) is not null);
        if (usable is [])
        {
            throw new UsageException($"--assembly: {assembly} has no {Searchable}");
        }

        if (name is null)
        {
            foreach (Type skipped in models.Except(usable))
            {
                string reason = skipped.IsVisible ? "needs arguments" : "is not public";
                terminal.Out.WriteLine($"{skipped.Name}: not searched, because it {reason}.");
            }

            return usable;
        }

        return Array.FindAll(usable, type => type.FullName == name || type.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) switch
        {
            [var only] => [only],
            [] => throw new UsageException(
                $"{assembly} has no protocol '{name}'; --protocol takes: {string.Join(", ", usable.Select(static type => type.Name))}"),
            var several => throw new UsageException(
                $"--protocol: '{name}' is ambiguous; write one of: {string.Join(", ", several.Select(static type => type.FullName))}"),
        };
    }

    private ModelVerdict With(Type type, Func<UserModel, ModelVerdict> use)
    {
        try
        {
            return use(UserModel.Of(Activator.CreateInstance(type)!, Bounds));
        }
        catch (TargetInvocationException failure)
        {
            throw new UsageException($"{type.Name} cannot be created: {failure.GetBaseException().Message}");
        }
        catch (UsageException mistake)
        {
            throw new UsageException($"{type.Name}: {mistake.Message}");
        }
    }

    private void Save(Type type, ModelVerdict verdict)
    {
        string path = Path.Join(Artifacts, type.FullName + StateScript.Extension);
        try
        {
            WholeFile.Write(path, StateScript.TextOf(type.FullName!, verdict));
            terminal.Out.WriteLine($"  Replay: {Command} --replay {ReproduceCommand.QuotePath(path)}");
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or ArgumentException)
        {
            terminal.Error.WriteLine($"simgraph: the script {path} cannot be written: {problem.Message}");
        }
    }
}
