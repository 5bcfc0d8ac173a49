using System.Reflection;
using System.Runtime.Loader;
using Microsoft.VisualStudio.TestPlatform.ObjectModel;
using Microsoft.VisualStudio.TestPlatform.ObjectModel.Adapter;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.TestRunner.MSTest;

/// <summary>Runs tests through the VSTest interfaces of MSTest's adapter, which projects for either test platform contain.</summary>
internal sealed class MSTestEngine(Assembly assembly, Session session) : ITestEngine
{
    private const string Namespace = "Microsoft.VisualStudio.TestPlatform.MSTest.TestAdapter";

    public IEnumerable<TestMethod> List()
    {
        var host = new MSTestHost(session, isParallel: false);
        Create<ITestDiscoverer>("MSTestDiscoverer")?.DiscoverTests([assembly.Location], host, host, host);
        return host.Discovered.GroupBy(MSTestHost.MethodOf).Select(rows => rows.Key with
        {
            Key = TestCaseKey.Write([.. rows]),
            ParallelGroup = GroupOf(rows.Key, rows.First()),
            IsOrdered = rows.First().GetProperties().Any(static pair => pair.Key.Id.Contains("Depend", StringComparison.Ordinal)),
            Traits = TestTraits.Join(rows.Select(TraitsOf)),
        });
    }

    public void Run(IReadOnlyList<TestMethod> tests, bool isParallel)
    {
        var host = new MSTestHost(session, isParallel);
        List<TestCase> cases = [.. tests.SelectMany(test => TestCaseKey.Read(test.Key, assembly.Location))];
        Create<ITestExecutor>("MSTestExecutor")?.RunTests(cases, host, host);
    }

    private static string TraitsOf(TestCase row) => TestTraits.OfRow(
    [
        ("Name", row.DisplayName),
        ("DisplayName", row.DisplayName),
        .. row.Traits.Select(static trait => (trait.Name, trait.Value)),
        .. row.GetProperties().Where(static pair => pair.Key.Label is "TestCategory" or "Priority")
            .SelectMany(static pair => pair.Value as string[] ?? [$"{pair.Value}"], static (pair, value) => (pair.Key.Label, value)),
    ]);

    private string? GroupOf(TestMethod test, TestCase row)
    {
        IList<CustomAttributeData> attributes = assembly.GetCustomAttributesData();
        CustomAttributeData? parallelize = attributes.FirstOrDefault(static one => one.AttributeType.Name == "ParallelizeAttribute");
        Dictionary<string, string> settings = EngineSettings.Section("MSTest.Parallelize");
        if ((parallelize is null && settings.Count == 0)
            || attributes.Any(static one => one.AttributeType.Name == "DoNotParallelizeAttribute")
            || row.GetProperties().Any(static pair => pair is { Key.Id: "MSTestDiscoverer.DoNotParallelize", Value: true }))
        {
            return null;
        }

        // ExecutionScope.MethodLevel is 1.
        bool isPerMethod = settings.TryGetValue("Scope", out string? scope)
            ? scope.Equals("MethodLevel", StringComparison.OrdinalIgnoreCase)
            : parallelize?.NamedArguments.Any(static argument => argument is { MemberName: "Scope", TypedValue.Value: 1 }) == true;
        return isPerMethod ? test.Name : test.Class;
    }

    // Version 4 has renamed the adapter's assembly.
    private T? Create<T>(string type)
        where T : class
    {
        string[] names = ["MSTest.TestAdapter", Namespace];
        if (Array.Find(names, static name => File.Exists(Path.Join(AppContext.BaseDirectory, $"{name}.dll"))) is not { } found)
        {
            session.Refuse($"{assembly.GetName().Name} does not reference the package MSTest.TestAdapter");
            return null;
        }

        Assembly adapter = AssemblyLoadContext.GetLoadContext(assembly)!.LoadFromAssemblyName(new AssemblyName(found));
        return (T?)Activator.CreateInstance(adapter.GetType($"{Namespace}.{type}", throwOnError: true)!, nonPublic: true);
    }
}
