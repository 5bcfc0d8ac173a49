// Loads scenarios for systems other than the database. The user's assembly and this program must agree on the simulator's types, so the
// versions are compared before loading; otherwise a missing member would surface in the middle of a run.

using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Simulation.Testing.Discovery;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.UserScenarios;

internal static class ScenarioAssembly
{
    private const string ScenarioClass = "public class that implements IScenario and has a public constructor without parameters";

    /// <summary>Returns the public scenario classes, ordered by name, and on demand the scenarios of the tests.</summary>
    /// <param name="path">The assembly.</param>
    /// <param name="notes">Receives a line for each test whose scenario cannot be used; null to drop them.</param>
    /// <param name="name">The scenario that the user has named, if any.</param>
    /// <exception cref="UsageException">There is no such assembly, it cannot be used, or it has no scenarios.</exception>
    public static (IScenario[] Classes, AssemblyTests Tests) Load(string path, TextWriter? notes, string? name)
    {
        (IScenario[] classes, AssemblyTests tests) = OpenTests(path, notes);
        bool isEmpty = classes is [] && tests.With(name) is [] && !tests.Collected.Any(static test => test.IsSkipped);
        return isEmpty ? throw HasNoScenario(path) : (classes, tests);
    }

    public static UsageException HasNoScenario(string path) =>
        Problem($"{path} has no scenario: no test that calls SimulationTest.Run, and no {ScenarioClass}");

    /// <summary>Like <see cref="Load"/>, but accepts an assembly without scenarios, and adds the tests that run something else.</summary>
    public static (IReadOnlyList<IScenario> Scenarios, IReadOnlyList<CollectedTest> Others) Read(
        string path, TextWriter? notes, string[] names)
    {
        (IScenario[] classes, AssemblyTests tests) = OpenTests(path, notes);
        return ([.. classes, .. tests.With(names)], [.. tests.Collected.Where(static test => test.Subject is not (null or IScenario))]);
    }

    /// <summary>The path that the user gave for a scenario's assembly; null for a built-in scenario.</summary>
    public static string? PathOf(IScenario scenario) =>
        (AssemblyLoadContext.GetLoadContext(TestScenario.AssemblyOf(scenario)) as ScenarioLoadContext)?.Path;

    /// <summary>Applies a <see cref="ProcessComparison"/> to the campaign of a user's scenario.</summary>
    public static CampaignReport CompareWithNewProcess(IScenario scenario, CampaignReport report, CancellationToken cancellation)
    {
        if (PathOf(scenario) is not { } path)
        {
            return report;
        }

        var start = new ProcessStartInfo(
            ChildCommand.Dotnet, ["exec", .. InterceptedRestart.HostOptionsOf(path), ChildTool.EntryAssembly, ChildTool.RepeatRuns]);
        report = new ProcessComparison(scenario, start, path, scenario.Name).Apply(report, cancellation);
        return report.ProcessGap is not { } gap ? report
            : report with { Counters = RunGaps.Add(report.Counters, new CoverageGap(GapKind.NotTried, gap, string.Empty)) };
    }

    /// <summary>Loads a user's assembly, and returns its public types.</summary>
    /// <exception cref="UsageException">There is no such assembly, or it cannot be used.</exception>
    public static Type[] ExportedTypes(string path) => Loading(path, Open(path).GetExportedTypes);

    private static (IScenario[] Classes, AssemblyTests Tests) OpenTests(string path, TextWriter? notes)
    {
        Assembly assembly = Open(path);
        IScenario[] classes = ClassesOf(Loading(path, assembly.GetExportedTypes), path);
        return (classes, new AssemblyTests(() => Loading(path, () => TestDiscovery.Collect(assembly)), classes, notes));
    }

    private static IScenario[] ClassesOf(Type[] types, string path)
    {
        IEnumerable<IScenario> created = types.Where(IsScenario).Select(type => Create(type, path));
        IScenario[] scenarios = [.. created.OrderBy(static scenario => scenario.Name, StringComparer.Ordinal)];
        if (scenarios.GroupBy(static scenario => scenario.Name).FirstOrDefault(static group => group.Count() > 1) is { } twice)
        {
            IEnumerable<string?> classes = twice.Select(static scenario => scenario.GetType().FullName);
            throw Problem($"{path} has two scenarios named '{twice.Key}': {string.Join(", ", classes)}; rename one");
        }

        return scenarios;
    }

    private static Assembly Open(string path)
    {
        if (!File.Exists(path))
        {
            throw Problem($"there is no file {path}; give the path of a built assembly, such as bin/Release/net11.0/My.Tests.dll");
        }

        string file = Path.GetFullPath(path);
        return Loading(path, () =>
        {
            // Reads the file's header, because the resolver does not check whether the file is an assembly.
            _ = AssemblyName.GetAssemblyName(file);
            var dependencies = new AssemblyDependencyResolver(file);
            if (SimulatorVersion.FindMismatch(dependencies) is { } mismatch)
            {
                throw Problem($"{path} {mismatch}");
            }

            LocalSecrets.AddProgram(Path.GetDirectoryName(file)!);
            var context = new ScenarioLoadContext(path, dependencies);

            // Loading by name must also find the user's assemblies, because they are part of a build's identity.
            context.EnterContextualReflection();
            Assembly assembly = context.LoadFromAssemblyPath(file);
            CheckRuntime(path, assembly);
            return assembly;
        });
    }

    /// <summary>Turns a failure to load the assembly, or one that it needs, into a message.</summary>
    private static T Loading<T>(string path, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (BadImageFormatException)
        {
            throw Problem($"{path} is not a .NET assembly; give the .dll of your project");
        }
        catch (Exception exception) when (
            exception is IOException or UnauthorizedAccessException or InvalidOperationException or TypeLoadException)
        {
            const string Advice = "build it as a program or test project, which has its dependencies beside it";
            throw Problem($"{path} cannot be loaded: {exception.Message}; {Advice}");
        }
    }

    // Unlike a hosted program, a scenario runs in this process, and so on its runtime.
    private static void CheckRuntime(string path, Assembly assembly)
    {
        int? needed = Array.Find(assembly.GetReferencedAssemblies(), static used => used.Name == "System.Runtime")?.Version?.Major;
        if (needed > Environment.Version.Major)
        {
            throw Problem($"{path} is built for .NET {needed}, and simgraph runs on .NET {Environment.Version.Major}; "
                + $"with .NET {needed} installed, set DOTNET_ROLL_FORWARD=LatestMajor");
        }
    }

    private static bool IsScenario(Type type) =>
        type is { IsClass: true, IsAbstract: false, ContainsGenericParameters: false }
        && type.IsAssignableTo(typeof(IScenario))
        && type.GetConstructor([]) is not null;

    private static IScenario Create(Type type, string path)
    {
        try
        {
            return (IScenario)Activator.CreateInstance(type)!;
        }
        catch (TargetInvocationException exception)
        {
            throw Problem($"{path}: the constructor of {type.FullName} failed: {LocalSecrets.Hide(exception.InnerException!.Message)}");
        }
    }

    private static UsageException Problem(string text) => new($"--assembly: {text}");
}
