// The simulator loads this assembly into a hosted process without rewriting it. So it has no switch points, its static fields keep their
// values between the runs of a warm process, and it must not read static fields of rewritten assemblies, which it would not initialize.

using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Suites.Model;
using SimGraph.TestRunner.Aspire;
using SimGraph.TestRunner.MSTest;
using SimGraph.TestRunner.NUnit;
using SimGraph.TestRunner.TUnit;
using SimGraph.TestRunner.XunitV2;
using SimGraph.TestRunner.XunitV3;

namespace SimGraph.TestRunner;

/// <summary>Runs in place of the test assembly's own <c>Main</c>.</summary>
internal static class EntryPoint
{
    private static readonly string[] SerialXunit = ["xUnit.ParallelizeTestCollections=false", "xUnit.MaxParallelThreads=1"];

    // Each engine is created in a method of its own, so the runtime loads no types of the other frameworks.
    private static readonly Framework[] Frameworks =
    [
        new("xunit.v3", "xunit.v3.core", new(2, 0), static (tests, session) => new XunitV3Engine(tests, session), SerialXunit),
        new("xunit", "xunit.core", new(2, 3), static (tests, session) => new XunitV2Engine(tests, session), SerialXunit),
        new("NUnit", "nunit.framework", new(3, 9), static (tests, session) => new NUnitEngine(tests, session),
            "NUnit.NumberOfTestWorkers=0", "NUnit.NumberOfTestWorkers=1"),
        MSTestIn("MSTest.TestFramework"),
        MSTestIn("Microsoft.VisualStudio.TestPlatform.TestFramework"),
        new("TUnit", "TUnit.Core", new(1, 56), static (_, session) => new TUnitEngine(session)),
    ];

    /// <param name="assembly">The test assembly.</param>
    /// <param name="tests">The tests to run; none to list the tests.</param>
    /// <param name="isParallel">Whether the tests run at the same time.</param>
    /// <param name="reports">Receives the results.</param>
    public static void Run(Assembly assembly, TestKey[] tests, bool isParallel, ITestReports reports)
    {
        var session = new Session(reports);
        if (FrameworkOf(assembly) is not { } framework)
        {
            session.Refuse($"{assembly.GetName().Name} uses none of xunit, NUnit, MSTest and TUnit");
            return;
        }

        if (IsAvailable("Aspire.Hosting.Testing"))
        {
            AppHosts.Watch(session);
        }

        RuntimeHelpers.RunModuleConstructor(assembly.ManifestModule.ModuleHandle);
        try
        {
            ITestEngine engine = framework.Create(assembly, session);
            if (tests is not [])
            {
                engine.Run(Array.ConvertAll(tests, static one => new TestMethod(one.Class, one.Method) { Key = one.Key }), isParallel);
            }
            else if (List(engine, framework, session) == 0 && framework.AgeProblem(assembly) is { } problem)
            {
                session.Refuse(problem);
            }
        }
        catch (Exception exception) when (framework.AgeProblem(assembly) is { } problem)
        {
            session.Refuse($"{problem}\n  {exception.Message}");
        }
    }

    private static int List(ITestEngine engine, Framework framework, Session session)
    {
        bool isSerial = EngineSettings.HasAny(["RunConfiguration.DisableParallelization=true", .. framework.Serial]);
        ILookup<string, TestMethod> methods = engine.List().ToLookup(static row => row.Name);
        foreach (IGrouping<string, TestMethod> rows in methods)
        {
            session.Found(rows.First() with
            {
                ParallelGroup = isSerial ? null : rows.First().ParallelGroup,
                Traits = TestTraits.Join(rows.Select(static row => row.Traits)),
            });
        }

        return methods.Count;
    }

    private static Framework MSTestIn(string library) =>
        new("MSTest", library, new(3, 0), static (tests, session) => new MSTestEngine(tests, session), "MSTest.Parallelize.Workers=1");

    // An assembly whose tests are all inherited does not reference its framework itself.
    private static Framework? FrameworkOf(Assembly assembly)
    {
        AssemblyName[] references = assembly.GetReferencedAssemblies();
        return Array.Find(Frameworks, one => Array.Exists(references, name => name.Name == one.Library))
            ?? Array.Find(Frameworks, static one => IsAvailable(one.Library));
    }

    private static bool IsAvailable(string library) =>
        $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}".Contains($"/{library}.dll", StringComparison.Ordinal);
}
