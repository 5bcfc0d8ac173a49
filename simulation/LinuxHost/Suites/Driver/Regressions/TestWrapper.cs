using Mono.Cecil;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Driver.Regressions;

// The new method repeats the attributes and parameters of the test that it wraps. So it needs no knowledge of test frameworks, it gets the
// same set-up, and a theory gets its arguments from the same source, whether that is [InlineData], a member or a generator.
/// <summary>Writes the method that passes tests of its own class to <c>Trials.RunAsync</c>.</summary>
/// <param name="compiled">Their assembly.</param>
/// <param name="tests">The names of the tests, in their order.</param>
/// <param name="sender">The one that sends the request.</param>
/// <param name="secrets">The values that it must not show.</param>
internal sealed class TestWrapper(CompiledTests compiled, string[] tests, string sender, SecretValues secrets)
{
    private const string TaskType = "System.Threading.Tasks.Task";

    private readonly MethodDefinition[] _methods = [.. tests.Select(compiled.MethodOf).OfType<MethodDefinition>()];

    /// <summary>Why no such method can be written; null if it can.</summary>
    public string? Obstacle
    {
        get
        {
            if (Array.Find(tests, test => compiled.MethodOf(test) is null) is { } missing)
            {
                return $"{missing} is no method that another test can call";
            }

            return Array.FindAll(_methods, static method => method.HasParameters) is [var one, var other, ..]
                ? $"it needs both {one.Name} and {other.Name}, and one test cannot take the arguments of two"
                : _methods.Select(ObstacleOf).FirstOrDefault(static obstacle => obstacle is not null);
        }
    }

    /// <param name="name">The name of the method.</param>
    /// <param name="route">The literal of the route.</param>
    /// <param name="options">The text after the delegate.</param>
    public PrintedTest Write(string name, string route, string options)
    {
        MethodDefinition model = Array.Find(_methods, static method => method.HasParameters) ?? compiled.MethodOf(sender)!;
        var text = new CSharpText(compiled.InnerNames(CompiledTests.ClassOf(sender)), secrets);
        string modifiers = _methods.All(static method => method.IsStatic) ? "public static" : "public";
        string code = Secrets.Hide($"{text.AttributesOf(model)}{modifiers} {text.Qualify(TaskType)} {name}({text.ParametersOf(model)}) => "
            + $"{text.Qualify(PrintedTest.Package)}.Trials.RunAsync({route}, {DelegateOf(text)}{options});");
        string?[] instructions =
        [
            $"If {model.Name} cannot run twice on one database, give each of the two tests its own.",
            model.HasParameters ? "Keep only the arguments with which the request succeeds." : null,
            code.Contains(Secrets.Mask, StringComparison.Ordinal) ? $"Replace {Secrets.Mask} with the values of {model.Name}." : null,
        ];
        return new PrintedTest { Code = $"{code} {PrintedTest.Warning}", Instructions = [.. instructions.OfType<string>()] };
    }

    private static string? ObstacleOf(MethodDefinition method) => method switch
    {
        _ when method.Module.Assembly.CustomAttributes.Any(static one => one.AttributeType.Namespace == "Microsoft.FSharp.Core") =>
            "its test is not written in C#",
        _ when CompiledTests.CalledBy(method).Any(static called => called.DeclaringType.Namespace == PrintedTest.Package) =>
            $"{method.Name} is such a test already; if that passes, give a copy of it this route, and this rule as FailOn",
        _ when method.HasGenericParameters || method.Parameters.Any(static one => one.ParameterType.ContainsGenericParameter) =>
            $"its test {method.Name} is generic",
        _ when !IsAwaitable(method) && method.CustomAttributes.Any(static one => one.AttributeType.Name == "AsyncStateMachineAttribute") =>
            $"its test {method.Name} is async void, and must return a Task to be awaited",
        _ => null,
    };

    private static bool IsAwaitable(MethodDefinition method) => method.ReturnType.Namespace == "System.Threading.Tasks";

    private static string CallOf(MethodDefinition method)
    {
        // The new parameters lack inner annotations, as in List<string?>, which would cause a warning.
        IEnumerable<string> arguments = method.Parameters.Select(static parameter =>
            CSharpText.Identifier(parameter.Name) + (parameter.ParameterType.IsGenericInstance ? "!" : null));
        return $"{CSharpText.Identifier(method.Name)}({string.Join(", ", arguments)})";
    }

    private string DelegateOf(CSharpText text)
    {
        if (_methods is [{ ReturnType.FullName: TaskType } only])
        {
            return only.HasParameters ? $"() => {CallOf(only)}" : CSharpText.Identifier(only.Name);
        }

        string calls = string.Concat(_methods.Select(static method => $"{(IsAwaitable(method) ? "await " : null)}{CallOf(method)}; "));
        return _methods.Any(IsAwaitable)
            ? $"async () => {{ {calls}}}"
            : $"() => {{ {calls}return {text.Qualify(TaskType)}.CompletedTask; }}";
    }
}
