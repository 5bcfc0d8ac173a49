// Only xunit.abstractions is the same in all versions, so the few classes of the execution library are created by reflection.

using System.Globalization;
using System.Reflection;
using SimGraph.Hosting.Suites.Model;
using Xunit.Abstractions;

namespace SimGraph.TestRunner.XunitV2;

/// <summary>Runs tests of xunit 2.3 to 2.9 through the assembly's <see cref="ITestFramework"/>, which may be a custom one.</summary>
internal sealed class XunitV2Engine : ITestEngine
{
    private readonly Assembly _assembly;
    private readonly Assembly _execution = Assembly.Load("xunit.execution.dotnet");
    private readonly IReflectionAssemblyInfo _info;
    private readonly ITestFramework _framework;
    private readonly MessageSink _sink;
    private readonly EngineOptions _options = new();

    public XunitV2Engine(Assembly assembly, Session session)
    {
        _assembly = assembly;
        _sink = new MessageSink(session);
        _info = Create<IReflectionAssemblyInfo>("ReflectionAssemblyInfo", assembly);
        _framework = Create<ITestFramework>("TestFrameworkProxy", _info, new NoSourceInformation(), _sink);
        _options.SetValue<bool?>("xunit.discovery.PreEnumerateTheories", false);
        _options.SetValue<bool?>("xunit.discovery.SynchronousMessageReporting", true);
        _options.SetValue<bool?>("xunit.execution.SynchronousMessageReporting", true);
    }

    public IEnumerable<TestMethod> List()
    {
        var settings = new XunitSettings(_assembly);
        ITestFrameworkDiscoverer discoverer = _framework.GetDiscoverer(_info);
        foreach (ITestCase found in _sink.Collect(() => discoverer.Find(includeSourceInformation: false, _sink, _options)))
        {
            ITestClass testClass = found.TestMethod.TestClass;
            Type? definition = (testClass.TestCollection.CollectionDefinition as IReflectionTypeInfo)?.Type;
            yield return MessageSink.MethodOf(found.TestMethod) with
            {
                ParallelGroup = settings.GroupOf(testClass.TestCollection.DisplayName, definition),
                IsOrdered = settings.IsOrdered((testClass.Class as IReflectionTypeInfo)?.Type, definition),
                Traits = TestTraits.OfRow((found.Traits ?? [])
                    .SelectMany(static trait => trait.Value, static (trait, value) => (trait.Key, value))
                    .Append(("DisplayName", found.DisplayName))),
            };
        }
    }

    public void Run(IReadOnlyList<TestMethod> tests, bool isParallel)
    {
        List<ITestCase> cases = Discover(tests);
        _options.SetValue<bool?>("xunit.execution.DisableParallelization", !isParallel);
        _options.SetValue<int?>("xunit.execution.MaxParallelThreads", isParallel ? Math.Max(2, Environment.ProcessorCount) : null);
        ITestFrameworkExecutor executor = _framework.GetExecutor(_assembly.GetName());

        // xunit orders collections at random, so each gets an execution of its own.
        foreach (IEnumerable<ITestCase> batch in cases.GroupBy(one => isParallel ? null : one.TestMethod.TestClass.TestCollection))
        {
            _sink.Collect(() => executor.RunTests(batch, _sink, _options));
        }

        _framework.Dispose();
    }

    // The default orderer sorts the tests of a class by their ids. An orderer of the author still has the last word.
    private static void SetPosition(ITestCase test, int position)
    {
        for (Type? type = test.GetType(); type is not null; type = type.BaseType)
        {
            type.GetField("uniqueID", BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)
                ?.SetValue(test, position.ToString("D10", CultureInfo.InvariantCulture));
        }
    }

    private List<ITestCase> Discover(IReadOnlyList<TestMethod> tests)
    {
        ITestFrameworkDiscoverer discoverer = _framework.GetDiscoverer(new SelectedAssembly(_info, tests));
        List<ITestCase> found = [];
        foreach (string name in tests.Select(static test => test.Class).Distinct())
        {
            found.AddRange(_sink.Collect(() => discoverer.Find(name, includeSourceInformation: false, _sink, _options)));
        }

        ILookup<string, ITestCase> byName = found.ToLookup(static one => MessageSink.MethodOf(one.TestMethod).Name);
        List<ITestCase> ordered = [.. tests.SelectMany(test => byName[test.Name])];
        for (int i = 0; i < ordered.Count; i++)
        {
            SetPosition(ordered[i], i);
        }

        return ordered;
    }

    private T Create<T>(string type, params object[] arguments) =>
        (T)Activator.CreateInstance(_execution.GetType($"Xunit.Sdk.{type}", throwOnError: true)!, arguments)!;
}
