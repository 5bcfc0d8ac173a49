using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using SimGraph.Simulation.Suites;
using SimGraph.Simulation.Testing;
using SimGraph.Simulation.Testing.Discovery;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Coyote.Loading;

/// <summary>Identifies a call of <see cref="CoyoteTest"/> in every process, without the help of a test framework.</summary>
/// <param name="Program">The test assembly.</param>
/// <param name="Method">The test method with its class.</param>
/// <param name="Name">Also tells apart the rows of a theory, and several calls in one method.</param>
internal sealed record TestIdentity(Assembly Program, string Method, string Name)
{
    private const int ArgumentLengthMax = 30;
    private const BindingFlags Members = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    /// <summary>The test as its runner knows it.</summary>
    private TestName Test { get; init; } = new(Method);

    /// <summary>Whether only its framework can create the class or the arguments, so that the tool cannot find this very case.</summary>
    private bool NeedsFramework { get; init; }

    internal static TestIdentity Of(Delegate scenario, string caller)
    {
        // The stack lacks the test method after an await, or if the JIT compiler has made a tail call.
        MethodInfo? test =
            new StackTrace().GetFrames().Select(static frame => frame.GetMethod()).OfType<MethodInfo>().FirstOrDefault(FoundTest.IsTest);
        Type type = test?.DeclaringType ?? WrittenTypeOf(scenario.Method.DeclaringType
            ?? throw new ArgumentException("a dynamic method cannot be rewritten; pass a lambda or a method", nameof(scenario)));
        test ??= Array.Find(type.GetMethods(Members), method => method.Name == caller);
        string method = test?.Name ?? caller;
        return new TestIdentity(
            type.Assembly, $"{type.FullName}.{method}", $"{type.Name}.{method}{OrdinalOf(scenario)}{ArgumentsOf(test, scenario.Target)}")
        {
            Test = TestName.OfCaller(caller),
            NeedsFramework = test is not null && !TestInstance.IsSelfContained(new FoundTest(type, test)),
        };
    }

    /// <summary>Returns the commands that replay a trace.</summary>
    internal string CommandsOf(string trace)
    {
        string inTest = RepeatCommand.With(Test, (CoyoteTrace.ReplayVariable, trace));
        return NeedsFramework ? inTest
            : $"simgraph repro \"{trace}\" --assembly \"{Program.Location}\"{Environment.NewLine}To debug it in its test: {inTest}";
    }

    private static Type WrittenTypeOf(Type type) => type is { Name: ['<', ..], DeclaringType: { } outer } ? WrittenTypeOf(outer) : type;

    // The compiler numbers the lambdas of a method, as in <Test>b__3_1.
    private static string OrdinalOf(Delegate scenario) => scenario.Method.Name.Contains(">b__", StringComparison.Ordinal)
        && int.TryParse(scenario.Method.Name.Split('_')[^1], NumberStyles.None, CultureInfo.InvariantCulture, out int ordinal)
        && ordinal > 0 ? $"-{ordinal + 1}" : string.Empty;

    private static string ArgumentsOf(MethodBase? test, object? closure) => string.Concat(
        from parameter in test?.GetParameters() ?? []
        let field = closure?.GetType().GetField(parameter.Name!)
        where field is not null
        let text = LocalSecrets.Hide(Convert.ToString(field.GetValue(closure) as IConvertible, CultureInfo.InvariantCulture) ?? "")
        where text.Length > 0
        select $"-{string.Concat(text.Take(ArgumentLengthMax).Select(static letter => char.IsLetterOrDigit(letter) ? letter : '_'))}");
}
