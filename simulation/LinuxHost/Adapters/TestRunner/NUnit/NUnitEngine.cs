using System.Globalization;
using System.Reflection;
using NUnit.Framework;
using NUnit.Framework.Api;
using NUnit.Framework.Interfaces;
using NUnit.Framework.Internal;
using SimGraph.Hosting.Suites.Model;
using TestMethod = SimGraph.Hosting.Suites.Model.TestMethod;

namespace SimGraph.TestRunner.NUnit;

/// <summary>Runs tests through the runner inside nunit.framework, of version 3 or 4.</summary>
internal sealed class NUnitEngine(Assembly assembly, Session session) : ITestEngine
{
    public IEnumerable<TestMethod> List()
    {
        ITest root = Load([]).LoadedTest;
        if (root.RunState == RunState.NotRunnable)
        {
            session.Refuse($"NUnit cannot run {assembly.GetName().Name}: {root.Properties.Get("_SKIPREASON")}");
        }

        return Leaves(root).Select(Describe);
    }

    public void Run(IReadOnlyList<TestMethod> tests, bool isParallel)
    {
        List<string> names = [.. tests.Select(static test => test.Name)];
        var settings = new Dictionary<string, object>
        {
            ["SynchronousEvents"] = true,
            ["NumberOfTestWorkers"] = isParallel ? Math.Max(2, Math.Min(tests.Count, Environment.ProcessorCount)) : 0,
        };
        NUnitTestAssemblyRunner? LoadOnly(List<string> filter)
        {
            NUnitTestAssemblyRunner part = Load(new(settings) { ["LOAD"] = filter });
            return names.Except(Leaves(part.LoadedTest).Select(static test => MethodOf(test).Name)).Any() ? null : part;
        }

        // NUnit misreads names with dots or parentheses, and its old versions can load only whole classes.
        NUnitTestAssemblyRunner runner =
            LoadOnly(names) ?? LoadOnly([.. tests.Select(static test => test.Class).Distinct()]) ?? Load(settings);
        Arrange(runner.LoadedTest, names);
        runner.Run(new NUnitListener(session), TestFilter.FromXml("<filter/>"));
    }

    /// <summary>Returns the method of a test case. All instances of a generic or parameterized fixture count as its rows.</summary>
    public static TestMethod MethodOf(ITest test)
    {
        Type? type = Ancestors(test).OfType<TestFixture>().FirstOrDefault()?.TypeInfo?.Type ?? test.TypeInfo?.Type;
        type = type is { IsGenericType: true } ? type.GetGenericTypeDefinition() : type;
        return new TestMethod(type?.FullName ?? string.Empty, test.MethodName ?? test.Name);
    }

    private NUnitTestAssemblyRunner Load(Dictionary<string, object> settings)
    {
        settings["TestParametersDictionary"] = EngineSettings.Parameters;
        if (int.TryParse(EngineSettings.Section("NUnit").GetValueOrDefault("DefaultTimeout"), CultureInfo.InvariantCulture, out int limit))
        {
            settings["DefaultTimeout"] = limit;
        }

        var runner = new NUnitTestAssemblyRunner(new DefaultTestAssemblyBuilder());
        runner.Load(assembly, settings);
        return runner;
    }

    // NUnit runs the children of a suite in the order of their list, unless they have the attribute Order.
    private static int Arrange(ITest test, List<string> names)
    {
        if (!test.IsSuite)
        {
            return names.IndexOf(MethodOf(test).Name);
        }

        (ITest Test, int Position)[] children =
        [
            .. test.Tests.Select(child => (Test: child, Position: Arrange(child, names)))
                .Where(static child => child.Position >= 0).OrderBy(static child => child.Position),
        ];
        test.Tests.Clear();
        Array.ForEach(children, child => test.Tests.Add(child.Test));
        return children is [var first, ..] ? first.Position : -1;
    }

    private static TestMethod Describe(ITest test)
    {
        TestMethod method = MethodOf(test);
        ITest fixture = Ancestors(test).FirstOrDefault(static suite => suite is TestFixture) ?? test;
        ParallelScope inherited = Ancestors(test).Skip(1).Select(ScopeOf).FirstOrDefault(static scope => scope != 0);
        ParallelScope outer = Ancestors(fixture).Select(ScopeOf).FirstOrDefault(static scope => scope != 0);
        bool isAlone = ScopeOf(test).HasFlag(ParallelScope.None);
        bool isParallel = ScopeOf(test).HasFlag(ParallelScope.Self) || inherited.HasFlag(ParallelScope.Children);
        bool isFixtureParallel = ScopeOf(fixture).HasFlag(ParallelScope.Self) || outer.HasFlag(ParallelScope.Fixtures);
        return method with
        {
            ParallelGroup = isAlone ? null : isParallel ? method.Name : isFixtureParallel ? method.Class : null,
            IsOrdered = fixture.Tests.Any(static sibling => sibling.Properties.ContainsKey("Order")),
            Traits = TestTraits.OfRow(
                Ancestors(test).SelectMany(TraitsOf)
                    .Concat([("FullyQualifiedName", test.FullName), ("Name", test.Name), ("DisplayName", test.Name)])),
        };
    }

    // NUnit's internal properties begin with an underscore.
    private static IEnumerable<(string, string)> TraitsOf(ITest test) => test.Properties.Keys.Where(static key => !key.StartsWith('_'))
        .SelectMany(key => test.Properties[key].Cast<object>(), static (key, value) => (key, $"{value}"));

    private static ParallelScope ScopeOf(ITest test) => test.Properties.Get("ParallelScope") as ParallelScope? ?? 0;

    private static IEnumerable<ITest> Leaves(ITest test) => test.IsSuite ? test.Tests.SelectMany(Leaves) : [test];

    private static IEnumerable<ITest> Ancestors(ITest test)
    {
        for (ITest? current = test; current is not null; current = current.Parent)
        {
            yield return current;
        }
    }
}
