// The simulator loads this assembly into a hosted process without rewriting it. So it has no switch points, its static fields keep their
// values between the runs of a warm process, and it must not read static fields of rewritten assemblies, which it would not initialize.

using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Model.Suites;
using SimGraph.TestRunner.MSTest;
using SimGraph.TestRunner.NUnit;
using SimGraph.TestRunner.TUnit;
using SimGraph.TestRunner.XunitV2;
using SimGraph.TestRunner.XunitV3;

namespace SimGraph.TestRunner;

/// <summary>Runs in place of the test assembly's own <c>Main</c>.</summary>
internal static class EntryPoint
{
    // Each engine is created in a method of its own, so the runtime loads no types of the other frameworks.
    private static readonly (string Library, Func<Assembly, Session, ITestEngine> Create)[] Engines =
    [
        ("xunit.v3.core", static (assembly, session) => new XunitV3Engine(assembly, session)),
        ("xunit.core", static (assembly, session) => new XunitV2Engine(assembly, session)),
        ("nunit.framework", static (assembly, session) => new NUnitEngine(assembly, session)),
        ("MSTest.TestFramework", static (assembly, session) => new MSTestEngine(assembly, session)),
        ("Microsoft.VisualStudio.TestPlatform.TestFramework", static (assembly, session) => new MSTestEngine(assembly, session)),
        ("TUnit.Core", static (_, session) => new TUnitEngine(session)),
    ];

    /// <param name="assembly">The test assembly.</param>
    /// <param name="tests">The class, method and key of each test; none to list the tests.</param>
    /// <param name="isParallel">Whether the tests run at the same time.</param>
    /// <param name="report">Receives the notifications of the <see cref="Session"/>.</param>
    public static void Run(Assembly assembly, string[][] tests, bool isParallel, Action<string, string?[]> report)
    {
        var session = new Session(report);
        if (FindEngine(assembly) is not { } create)
        {
            session.Refuse($"{assembly.GetName().Name} uses none of xunit, NUnit, MSTest and TUnit");
            return;
        }

        RuntimeHelpers.RunModuleConstructor(assembly.ManifestModule.ModuleHandle);
        ITestEngine engine = create(assembly, session);
        if (tests is [])
        {
            foreach (TestMethod test in engine.List())
            {
                session.Found(test);
            }
        }
        else
        {
            engine.Run(Array.ConvertAll(tests, static test => new TestMethod(test[0], test[1]) { Key = test[2] }), isParallel);
        }
    }

    // An assembly whose tests are all inherited does not reference its framework itself.
    private static Func<Assembly, Session, ITestEngine>? FindEngine(Assembly assembly)
    {
        AssemblyName[] references = assembly.GetReferencedAssemblies();
        string available = $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}";
        return Array.Find(Engines, engine => Array.Exists(references, name => name.Name == engine.Library)).Create
            ?? Array.Find(Engines, engine => available.Contains($"/{engine.Library}.dll", StringComparison.Ordinal)).Create;
    }
}
