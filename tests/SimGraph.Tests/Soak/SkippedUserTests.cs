using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>Like <see cref="UserTests"/>. Each invocation is noted where the copy of this assembly in a command can reach it too.</summary>
public abstract class SkippedUserTests(ITestOutputHelper output)
{
    public static bool IsTrue => true;

    public static TheoryData<string> Rows => [new TheoryDataRow<string>("live"), new TheoryDataRow<string>("off") { Skip = "harmful" }];

    public static TheoryData<string> RowsWithEffect => [Note("data")];

    [Fact(Skip = "harmful")]
    public void Skipped() => Run("skipped");

    [Fact(Explicit = true)]
    public void Explicit() => Run("explicit");

    [Fact(Skip = "harmful", SkipWhen = nameof(IsTrue))]
    public void Conditional() => Run("conditional");

    [Fact(Skip = "harmful", SkipUnless = nameof(IsTrue))]
    public void Admitted() => Run("admitted");

    [ManualFact]
    public void Manual() => Run("manual");

    [Theory]
    [MemberData(nameof(Rows))]
    [InlineData("inline", Skip = "harmful")]
    public void Row(string name) => Run(name);

    [Theory(Skip = "harmful")]
    [MemberData(nameof(RowsWithEffect))]
    public void Table(string name) => Run($"table of {name}");

    private static string Note(string name)
    {
        ((ConcurrentQueue<string>)AppContext.GetData(nameof(SkippedUserTests))!).Enqueue(name);
        return name;
    }

    private void Run(string name)
    {
        output.WriteLine(Note(name));
        SimulationTest.Run((_, _) => name is "" ? throw new IOException() : Task.CompletedTask);
    }

    [AttributeUsage(AttributeTargets.Method)]
    private sealed class ManualFactAttribute : FactAttribute
    {
        public ManualFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
            : base(sourceFilePath, sourceLineNumber) => Skip = "harmful";
    }
}
