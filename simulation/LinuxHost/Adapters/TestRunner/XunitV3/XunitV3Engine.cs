using System.Reflection;
using SimGraph.Hosting.Suites.Model;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

namespace SimGraph.TestRunner.XunitV3;

/// <summary>Runs tests of xunit v3 through the assembly's <see cref="ITestFramework"/>, below the runners for VSTest and MTP.</summary>
internal sealed class XunitV3Engine : ITestEngine
{
    private readonly Assembly _assembly;
    private readonly MessageSink _sink;
    private readonly EngineOptions _options = new();
    private readonly ITestPipelineStartup? _startup;
    private readonly ITestFramework _framework;

    public XunitV3Engine(Assembly assembly, Session session)
    {
        _assembly = assembly;
        _sink = new MessageSink(session);
        TestContext.SetForInitialization(_sink, diagnosticMessages: false, internalDiagnosticMessages: false);
        if (assembly.GetCustomAttributes().OfType<ITestPipelineStartupAttribute>().FirstOrDefault() is { } attribute)
        {
            _startup = (ITestPipelineStartup)Activator.CreateInstance(attribute.TestPipelineStartupType)!;
            Blocking.Wait(_startup.StartAsync(_sink).AsTask());
        }

        Type factory = typeof(ITestFramework).Assembly.GetType("Xunit.v3.RegisteredEngineConfig")
            ?? typeof(ITestFramework).Assembly.GetType("Xunit.v3.ExtensibilityPointFactory", throwOnError: true)!;
        _framework = (ITestFramework)XunitApi.Call(factory.GetMethod("GetTestFramework")!, target: null, assembly)!;
        if (_startup is not null)
        {
            _framework.SetTestPipelineStartup(_startup);
        }

        _options.SetValue<bool?>("xunit.discovery.PreEnumerateTheories", false);
        _options.SetValue<bool?>("xunit.execution.SynchronousMessageReporting", true);
    }

    public IEnumerable<TestMethod> List()
    {
        var settings = new XunitSettings(_assembly);
        List<ITestCase> cases = Find(_framework.GetDiscoverer(_assembly), types: null);
        Stop();
        foreach (ITestCase found in cases.Where(static one => one.TestMethod is not null))
        {
            // Version 4 has moved these properties to other interfaces.
            var definition = XunitApi.Get(found.TestCollection, "CollectionDefinition") as Type;
            yield return MessageSink.MethodOf(found) with
            {
                ParallelGroup = settings.GroupOf(((ITestCollectionMetadata)found.TestCollection).TestCollectionDisplayName, definition),
                IsOrdered = settings.IsOrdered(XunitApi.Get(found.TestClass!, "Class") as Type, definition),
                Traits = TestTraits.OfRow(((ITestCaseMetadata)found).Traits
                    .SelectMany(static trait => trait.Value, static (trait, value) => (trait.Key, value))
                    .Append(("DisplayName", ((ITestCaseMetadata)found).TestCaseDisplayName))),
            };
        }
    }

    public void Run(IReadOnlyList<TestMethod> tests, bool isParallel)
    {
        ITestFrameworkDiscoverer discoverer = _framework.GetDiscoverer(_assembly);
        ILookup<string, ITestCase> found = tests.GroupBy(static test => test.Class, static test => test.Method)
            .SelectMany(methods => Find(discoverer, _assembly.GetType(methods.Key), [.. methods]))
            .ToLookup(static one => MessageSink.MethodOf(one).Name);
        List<ITestCase> cases = [.. tests.SelectMany(test => found[test.Name])];
        _sink.Expect(cases);

        ITestFrameworkExecutor executor = _framework.GetExecutor(_assembly);
        if (tests.Count > 1)
        {
            GivenOrder.Install(discoverer.TestAssembly);
            GivenOrder.Install(XunitApi.Get(executor, "TestAssembly"));
        }

        _options.SetValue<bool?>("xunit.execution.DisableParallelization", !isParallel);
        _options.SetValue("xunit.execution.ParallelMode", isParallel ? "Collections" : "None");
        _options.SetValue<int?>("xunit.execution.MaxParallelThreads", isParallel ? Math.Max(2, Environment.ProcessorCount) : null);
        Blocking.Wait(XunitApi.CallAsync(typeof(ITestFrameworkExecutor).GetMethod("RunTestCases")!, executor, cases, _sink, _options));
        Stop();
    }

    private static Func<ITestCase, ValueTask<bool>> AddTo(List<ITestCase> cases) => found =>
    {
        cases.Add(found);
        return new ValueTask<bool>(true);
    };

    // Discovering the whole class would cost more than running a test. Only a discoverer that derives from xunit's can be limited.
    private List<ITestCase> Find(ITestFrameworkDiscoverer discoverer, Type? type, HashSet<string> methods)
    {
        if (type is null || discoverer is not XunitTestFrameworkDiscoverer)
        {
            return type is null ? [] : Find(discoverer, [type]);
        }

        List<ITestCase> cases = [];
        var creation = (ValueTask<IXunitTestClass>)XunitApi.Call(XunitApi.Method(discoverer, "CreateTestClass"), discoverer, type)!;
        IXunitTestClass testClass = Blocking.Result(creation.AsTask());
        XunitApi.Replace<IReadOnlyCollection<MethodInfo>>(testClass, all => [.. all.Where(method => methods.Contains(method.Name))]);
        Blocking.Wait(XunitApi.CallAsync(XunitApi.Method(discoverer, "FindTestsForType"), discoverer, testClass, _options, AddTo(cases)));
        return cases;
    }

    private List<ITestCase> Find(ITestFrameworkDiscoverer discoverer, Type[]? types)
    {
        List<ITestCase> cases = [];
        Blocking.Wait(XunitApi.CallAsync(typeof(ITestFrameworkDiscoverer).GetMethod("Find")!, discoverer, AddTo(cases), _options, types));
        return cases;
    }

    private void Stop()
    {
        Blocking.Wait((_framework as IAsyncDisposable)?.DisposeAsync().AsTask() ?? Task.CompletedTask);
        Blocking.Wait(_startup?.StopAsync().AsTask() ?? Task.CompletedTask);
    }
}
