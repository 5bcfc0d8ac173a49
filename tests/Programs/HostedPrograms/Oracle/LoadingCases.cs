using System.Linq.Expressions;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.InteropServices;
using System.Runtime.Loader;

namespace SimGraph.HostedPrograms.Oracle;

internal static partial class LoadingCases
{
    private static readonly Assembly Self = typeof(LoadingCases).Assembly;

    public static void TheProgramIsInTheDefaultContext()
    {
        AssemblyLoadContext context = AssemblyLoadContext.Default;
        Console.WriteLine($"{context.Name} {AppDomain.CurrentDomain.FriendlyName} {Path.GetFileName(Environment.ProcessPath)}");
        foreach (Assembly assembly in (Assembly[])[Self, typeof(object).Assembly, typeof(Console).Assembly])
        {
            Console.WriteLine(
                $"{AssemblyLoadContext.GetLoadContext(assembly) == context} {context.Assemblies.Count(one => one == assembly)} "
                + $"{Path.GetFileName(assembly.Location)} {assembly.ManifestModule.Name}");
        }

        Console.WriteLine(Path.GetRelativePath(AppContext.BaseDirectory, Self.Location));
        Console.WriteLine(Self.ManifestModule.FullyQualifiedName == Self.Location);
        Console.WriteLine(Path.GetDirectoryName(typeof(Console).Assembly.Location) == Path.GetDirectoryName(typeof(int).Assembly.Location));
    }

    public static void TheHostDescribesTheProgram()
    {
        Console.WriteLine(string.Join(' ', $"{AppContext.GetData("APP_CONTEXT_DEPS_FILES")}".Split(';').Select(Path.GetFileName)));
        string[] trusted = $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}".Split(':');
        Console.WriteLine(string.Join(' ', trusted.Select(Path.GetFileName).Distinct().Order(StringComparer.Ordinal)));
        Console.WriteLine($"{trusted.Contains(Self.Location)} {trusted.Contains(typeof(Console).Assembly.Location)}");
    }

    public static void EachWayToLoadByNameFindsTheSameCopy()
    {
        foreach (Type type in (Type[])[typeof(LoadingCases), typeof(Console)])
        {
            Assembly assembly = type.Assembly;
            MethodInfo getType = typeof(Type).GetMethod(nameof(Type.GetType), [typeof(string)])!;
            var compiled = Expression.Lambda<Func<Type>>(Expression.Call(getType, Expression.Constant(type.AssemblyQualifiedName)));
            Assembly[] found =
            [
                Assembly.Load(assembly.GetName()), AppDomain.CurrentDomain.Load(assembly.GetName()), Assembly.LoadFrom(assembly.Location),
                AssemblyLoadContext.Default.LoadFromAssemblyName(assembly.GetName()),
                AssemblyLoadContext.Default.LoadFromAssemblyPath(assembly.Location), Type.GetType(type.AssemblyQualifiedName!)!.Assembly,
                compiled.Compile()().Assembly, new AssemblyLoadContext("empty").LoadFromAssemblyName(assembly.GetName()),
            ];
            Console.WriteLine(string.Join(' ', found.Select(one => one == assembly)));
        }
    }

    public static void MissingAssembliesRaiseEventsInOrder()
    {
        var context = new AssemblyLoadContext("asking");
        context.Resolving += Resolving;
        AssemblyLoadContext.Default.Resolving += Resolving;
        AppDomain.CurrentDomain.AssemblyResolve += Resolve;

        // The simulator itself uses the last two.
        foreach (string name in (string[])["Missing", "Mono.Cecil", "SimGraph.Hosting"])
        {
            Outcome.Print(name, () => Assembly.Load(name));
            Outcome.Print(name, () => context.LoadFromAssemblyName(new AssemblyName(name)));
            Outcome.Print(name, () => Type.GetType($"Any, {name}") is null);
        }

        AssemblyLoadContext.Default.Resolving -= Resolving;
        AppDomain.CurrentDomain.AssemblyResolve -= Resolve;

        static Assembly? Resolving(AssemblyLoadContext asked, AssemblyName name)
        {
            Console.WriteLine($"{asked.Name} resolves {name.Name}");
            return null;
        }

        static Assembly? Resolve(object? sender, ResolveEventArgs missing)
        {
            Console.WriteLine($"the domain resolves {new AssemblyName(missing.Name).Name}");
            return null;
        }
    }

    public static void PlugInsUseTheFrameworkAndClockOfTheirProcess()
    {
        var context = new AssemblyLoadContext("plug-in", isCollectible: true);
        context.Unloading += static unloaded => Console.WriteLine($"{unloaded.Name} unloads");
        Assembly[] copies =
        [
            context.LoadFromAssemblyPath(Self.Location), Assembly.LoadFile(Self.Location), Assembly.Load(File.ReadAllBytes(Self.Location)),
        ];
        foreach (Assembly copy in copies)
        {
            MethodInfo describe = copy.GetType(typeof(LoadingCases).FullName!)!
                .GetMethod(nameof(DescribePlugIn), BindingFlags.Static | BindingFlags.NonPublic)!;
            Console.WriteLine(
                $"{copy == Self} {copy.Location == Self.Location} {copy.Location is []} "
                + $"{AppDomain.CurrentDomain.GetAssemblies().Contains(copy)} "
                + describe.Invoke(null, [typeof(Console)]));
        }

        Console.WriteLine($"{context.Assemblies.Count()} {AssemblyLoadContext.All.Contains(context)}");
        context.Unload();
        Console.WriteLine(AssemblyLoadContext.All.Contains(context));
    }

    public static void WrittenAndDefinedAssembliesAreLoaded(string folder)
    {
        string path = Path.Join(folder, "Written.dll");
        var written = new PersistedAssemblyBuilder(new AssemblyName("Written"), typeof(object).Assembly);
        written.DefineDynamicModule("Written").DefineType("Thing", TypeAttributes.Public).CreateType();
        written.Save(path);
        AppDomain.CurrentDomain.AssemblyLoad += Loaded;
        Assembly assembly = Assembly.LoadFrom(path);
        AssemblyBuilder.DefineDynamicAssembly(new AssemblyName("Defined"), AssemblyBuilderAccess.Run);
        AppDomain.CurrentDomain.AssemblyLoad -= Loaded;
        Console.WriteLine($"{assembly.Location == path} {Type.GetType("Thing, Written")?.Assembly == assembly}");
        Console.WriteLine(Assembly.LoadFrom(path) == assembly);

        File.WriteAllText(Path.Join(folder, "Text.dll"), "not an assembly");
        Outcome.Print("text", () => Assembly.LoadFrom(Path.Join(folder, "Text.dll")));
        Outcome.Print("absent", () => Assembly.LoadFrom(Path.Join(folder, "Absent.dll")).IsDynamic);

        static void Loaded(object? sender, AssemblyLoadEventArgs loaded)
        {
            if (loaded.LoadedAssembly.GetName().Name is "Written" or "Defined")
            {
                Console.WriteLine($"loaded {loaded.LoadedAssembly.GetName().Name}");
            }
        }
    }

    public static void VariablesCanBeSetEmptiedAndRemoved()
    {
        foreach (string? value in (string?[])["a=b", "cut\0off", "", null])
        {
            Environment.SetEnvironmentVariable("ORACLE", value);
            Console.WriteLine(
                $"{Environment.GetEnvironmentVariable("ORACLE") ?? "unset"} {Environment.GetEnvironmentVariables().Contains("ORACLE")} "
                + $"{Environment.ExpandEnvironmentVariables("%ORACLE%")} {Environment.GetEnvironmentVariable("oracle") is null}");
        }

        Outcome.Print("invalid name", static () => Environment.SetEnvironmentVariable("A=B", "c"));
    }

    private static string DescribePlugIn(Type console)
    {
        _ = GetTime(clock: 0, out TimeSpecification now);
        return $"{console == typeof(Console)} {Math.Abs(now.Seconds - DateTimeOffset.UtcNow.ToUnixTimeSeconds()) < 3_600}";
    }

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int GetTime(int clock, out TimeSpecification time);

    private readonly record struct TimeSpecification(long Seconds, long Nanoseconds);
}
