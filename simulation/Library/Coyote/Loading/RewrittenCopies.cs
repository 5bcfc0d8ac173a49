using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Coyote.Engine;
using SimGraph.Coyote.Hooks.Patched;
using SimGraph.Simulation.Suites;

namespace SimGraph.Coyote.Loading;

/// <summary>
/// Loads the rewritten copies of a test project's assemblies, and a second time each library that refers to one of them. All others, such
/// as the test framework, are shared with the original code. A failed schedule can leave static state in any condition, such as a
/// semaphore that stays taken. So the next test gets new copies, except of the engine, which has a context of its own.
/// </summary>
internal sealed class RewrittenCopies : AssemblyLoadContext
{
    private static readonly Dictionary<Assembly, RewrittenCopies> ByProgram = [];

    private readonly AssemblyLoadContext _originals;
    private readonly string _output;
    private readonly string _folder;
    private readonly RewrittenCopies? _engine;
    private readonly HashSet<string> _ofEngine = [];

    private RewrittenCopies(Assembly program, RewrittenCopies? engine)
        : base("rewritten for Coyote")
    {
        _originals = GetLoadContext(program)!;
        _output = Path.GetDirectoryName(program.Location) ?? AppContext.BaseDirectory;
        _folder = Path.Join(_output, CoyoteTrace.CopiesFolder);
        _engine = engine;
        if (engine is null)
        {
            AddToEngine(typeof(RewrittenCopies).Assembly.GetName());
        }
    }

    /// <summary>The caller holds the lock of <see cref="CoyoteTest"/>.</summary>
    internal static RewrittenCopies Of(Assembly program) =>
        ByProgram.TryGetValue(program, out RewrittenCopies? known) ? known
            : ByProgram[program] = new RewrittenCopies(program, new RewrittenCopies(program, engine: null));

    /// <summary>Calls the copy of <see cref="PlatformScenario.Explore"/> with the copy of a function.</summary>
    internal (uint? FailedSeed, bool IsLiveness, string Text) Explore(Delegate scenario, TestIdentity test, CoyoteTestOptions options)
    {
        Assembly assembly = scenario.Method.Module.Assembly;
        if (!File.Exists(Path.Join(_folder, "complete")) || !File.Exists(PathOf(assembly.GetName()))
            || CounterpartOf(assembly).ManifestModule.ModuleVersionId != assembly.ManifestModule.ModuleVersionId)
        {
            throw new InvalidOperationException(
                $"{_folder} has no current copy of {assembly.GetName().Name} that is rewritten for Coyote. Reference the package "
                + "SimGraph.Coyote in the test project, build it again, and look for the warning FINE006.");
        }

        if (!ScheduleCall.IsAvailable)
        {
            throw new InvalidOperationException(
                "Coyote needs the patched copy of .NET that the build lists in the deps.json of the test project, and this process runs "
                + "without it. Build the project again, and look for the warning SIMGRAPH001.");
        }

        var captured = new CapturedValues(this);
        object?[] arguments =
        [
            captured.Copy(scenario, "the function"), test.Program, test.Method, test.Name, options.Schedules, options.StepLimit,
            options.LongestStall, options.AllowsCancelledLoops, options.Accept, new Func<string, string>(test.CommandsOf),
        ];
        MethodInfo explore = CounterpartOf(typeof(PlatformScenario))
            .GetMethod(nameof(PlatformScenario.Explore), BindingFlags.NonPublic | BindingFlags.Static)!;
        using ContextualReflectionScope scope = EnterContextualReflection();
        var result = ((uint? FailedSeed, bool, string Text))explore.Invoke(
            null, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null)!;
        captured.CopyBack();
        if (result.FailedSeed is not null)
        {
            ByProgram[test.Program] = new RewrittenCopies(test.Program, _engine);
            result.Text = string.Join(Environment.NewLine, [result.Text, .. captured.Changes]);
        }

        return result;
    }

    /// <summary>The type as rewritten code knows it. That is the same type if it is shared.</summary>
    internal Type CounterpartOf(Type type) => type switch
    {
        { IsSZArray: true } => CounterpartOf(type.GetElementType()!).MakeArrayType(),
        { IsArray: true } => CounterpartOf(type.GetElementType()!).MakeArrayType(type.GetArrayRank()),
        { IsConstructedGenericType: true } =>
            CounterpartOf(type.GetGenericTypeDefinition()).MakeGenericType([.. type.GenericTypeArguments.Select(CounterpartOf)]),
        _ => CounterpartOf(type.Assembly) is var copy && copy != type.Assembly ? copy.GetType(type.FullName!, throwOnError: true)! : type,
    };

    protected override Assembly Load(AssemblyName assemblyName)
    {
        if (_engine is not null && _engine._ofEngine.Contains(assemblyName.Name!))
        {
            return _engine.LoadFromAssemblyName(assemblyName);
        }

        if (File.Exists(PathOf(assemblyName)))
        {
            return LoadFromAssemblyPath(PathOf(assemblyName));
        }

        Assembly original = _originals.LoadFromAssemblyName(assemblyName);
        return NeedsCopy(assemblyName, []) ? LoadFromAssemblyPath(original.Location) : original;
    }

    private Assembly CounterpartOf(Assembly assembly) =>
        NeedsCopy(assembly.GetName(), []) ? LoadFromAssemblyName(assembly.GetName()) : assembly;

    private void AddToEngine(AssemblyName name)
    {
        if (NeedsCopy(name, []) && _ofEngine.Add(name.Name!))
        {
            Array.ForEach(_originals.LoadFromAssemblyName(new AssemblyName(name.Name!)).GetReferencedAssemblies(), AddToEngine);
        }
    }

    private string PathOf(AssemblyName name) => Path.Join(_folder, $"{name.Name}.dll");

    // The assemblies of .NET are not in the output, and refer to none in it.
    private bool NeedsCopy(AssemblyName name, HashSet<string> seen) => File.Exists(PathOf(name))
        || (seen.Add(name.Name!) && File.Exists(Path.Join(_output, $"{name.Name}.dll"))
            && _originals.LoadFromAssemblyName(new AssemblyName(name.Name!)).GetReferencedAssemblies()
                .Any(other => NeedsCopy(other, seen)));
}
