// TUnit and Testcontainers need no hooks, because SimGraph uses only the public members of TUnit, and the HTTP requests of Testcontainers.

using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Model.Hooks;

/// <summary>The hooks into test frameworks and mocks. The test runner also links to public members, whose absence fails a run.</summary>
internal static class TestHooks
{
    private const string Tests = "the tests of this framework";
    private const string Orders = "other orders of the tests";
    private const string Pairs = "which tests run in parallel";
    private const string Adapter = "Microsoft.VisualStudio.TestPlatform.MSTest.TestAdapter";

    private static readonly LibraryHook Mocks =
        new LibraryHook("Castle.Core", HookScope.Tests, "the calls of mocks, under --faults").In("Castle.DynamicProxy.AbstractInvocation");

    private static readonly LibraryHook V2 = new("xunit.execution.dotnet", HookScope.Tests, Tests);
    private static readonly LibraryHook V3 = new("xunit.v3.core", HookScope.Tests, Tests);
    private static readonly LibraryHook V3Options = V3 with { Assembly = "xunit.v3.common", Trigger = V3.Assembly };
    private static readonly LibraryHook V3Order = V3.In("Xunit.v3.XunitTestAssembly").Value() with { Loss = Orders };
    private static readonly LibraryHook NUnit = new("nunit.framework", HookScope.Tests, Pairs);

    public static readonly LibraryHook Proceed = Mocks.Rewritten("Proceed");
    public static readonly LibraryHook MockedMethod = Mocks.Called("get_Method");
    public static readonly LibraryHook MockTarget = Mocks.Called("get_InvocationTarget");

    public static readonly LibraryHook MockAnswer =
        Mocks.Rewritten("set_ReturnValue") with { Loss = "whether a data race is on the answer of a mock" };

    public static readonly LibraryHook[] OfXunitV2 =
    [
        V2.In("Xunit.Sdk.ReflectionAssemblyInfo"),
        V2.In("Xunit.Sdk.TestFrameworkProxy"),
        V2.In("Xunit.Sdk.TestMethodTestCase").Value("uniqueID") with { Loss = Orders },
        V2.Text("xunit.discovery.PreEnumerateTheories"),
        V2.Text("xunit.discovery.SynchronousMessageReporting"),
        V2.Text("xunit.execution.SynchronousMessageReporting"),
        V2.Text("xunit.execution.DisableParallelization") with { Loss = Pairs },
        V2.Text("xunit.execution.MaxParallelThreads") with { Loss = Pairs },
    ];

    public static readonly LibraryHook[] OfXunitV3 =
    [
        V3.In("Xunit.v3.RegisteredEngineConfig", "Xunit.v3.ExtensibilityPointFactory").CalledWithArguments("GetTestFramework"),
        V3.In("Xunit.v3.XunitTestFrameworkDiscoverer").CalledWithArguments("CreateTestClass"),
        V3.In("Xunit.v3.XunitTestFrameworkDiscoverer").CalledWithArguments("FindTestsForType"),
        V3.In("Xunit.v3.ITestFrameworkDiscoverer").CalledWithArguments("Find"),
        V3.In("Xunit.v3.ITestFrameworkExecutor").CalledWithArguments("RunTestCases"),
        V3.In("Xunit.v3.XunitTestClass").Value() with { FieldType = "Lazy`1<IReadOnlyCollection`1<MethodInfo>>" },
        V3.In("Xunit.v3.XunitTestClass").Value("Class") with { Loss = Orders },
        V3.In("Xunit.v3.XunitTestCollection").Value("CollectionDefinition") with { Loss = Pairs },
        V3Order.In("Xunit.v3.XunitTestFrameworkExecutor").Value("TestAssembly"),
        V3Order with { FieldType = "Lazy`1<ITestCaseOrderer>" },
        V3Order with { FieldType = "Lazy`1<ITestCollectionOrderer>" },
        V3Order with { FieldType = "Lazy`1<ITestClassOrderer>", Since = new(4, 0) },
        V3Order with { FieldType = "Lazy`1<ITestMethodOrderer>", Since = new(4, 0) },
        V3Options.Text("xunit.discovery.PreEnumerateTheories"),
        V3Options.Text("xunit.execution.SynchronousMessageReporting"),
        V3Options.Text("xunit.execution.ParallelMode", "xunit.execution.DisableParallelization") with { Loss = Pairs },
        V3Options.Text("xunit.execution.MaxParallelThreads") with { Loss = Pairs },
    ];

    public static readonly LibraryHook[] OfNUnit =
    [
        // Before 3.10, the build for .NET Core runs nothing in parallel.
        NUnit.Text("NumberOfTestWorkers") with { Since = new(3, 10) },
        NUnit.Text("SynchronousEvents") with { Loss = Tests, Since = new(3, 10) },
        NUnit.Text("ParallelScope"),
        NUnit.Text("Order") with { Loss = Orders },
    ];

    // Version 4 has renamed the adapter's assembly.
    public static readonly LibraryHook[] OfMSTest = [.. OfAdapter(Adapter), .. OfAdapter("MSTest.TestAdapter")];

    private static LibraryHook[] OfAdapter(string assembly)
    {
        var adapter = new LibraryHook(assembly, HookScope.Tests, Tests);
        string[] services = ["MSTestAdapter.PlatformServices", "Microsoft.VisualStudio.TestPlatform.MSTestAdapter.PlatformServices"];
        return
        [
            adapter.In($"{Adapter}.MSTestDiscoverer"),
            adapter.In($"{Adapter}.MSTestExecutor"),
            adapter.Text("MSTestDiscoverer.DoNotParallelize") with { Loss = Pairs, MovedTo = services },
        ];
    }
}
