using System.Globalization;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Soak;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using Xunit;

namespace SimGraph.Tests.Layers;

/// <summary>Keeps the problems of the user, which are <see cref="UsageException"/>s, apart from defects of the simulator.</summary>
public sealed class UserErrorTests
{
    private static readonly string[] Assemblies =
    [
        "SimGraph.Simulation", "SimGraph.Posix", "SimGraph.Hosting.Native", "SimGraph.Rules", "SimGraph.Hosting",
        "SimGraph.Hosting.Suites", "simgraph", "simgraph-tools",
    ];

    // These types decode a format, and their callers add the name of the file or of the peer. For anything else, throw UsageException.
    [Fact, Slow]
    public void Only_decoders_create_a_FormatException() => Assert.Equal(
        ["ArtifactCodec", "ArtifactReader", "CoyoteTrace", "MessageStream", "ViolationCodec"],
        TypesWith(static body => body.Instructions.Any(static instruction =>
            instruction.OpCode == OpCodes.Newobj && IsFormatException(((MethodReference)instruction.Operand).DeclaringType))));

    // Each of these guards one call of a decoder. Around more code, such a handler would blame the user for our defects.
    [Fact, Slow]
    public void Only_callers_of_decoders_catch_a_FormatException() => Assert.Equal(
        [
            "ContainerEngine", "ImageArchive", "MessageLink", "Misuse", "PlainScalar", "PlanText", "ReproCommand", "RunArtifact",
            "SystemVariables",
        ],
        TypesWith(static body => body.ExceptionHandlers.Any(static handler => IsFormatException(handler.CatchType))
            || body.Instructions.Any(static one => one.OpCode == OpCodes.Isinst && IsFormatException(one.Operand))));

    [Fact]
    public void A_problem_of_the_user_is_printed_without_a_stack_and_is_a_FormatException_for_callers_of_the_library()
    {
        FormatException problem = Assert.ThrowsAny<FormatException>(static () => PlanText.Read("null", typeof(string)));

        Assert.Equal(new CommandFailure(ExitCodes.Usage, "there is no plan in it"), CommandFailure.Of(problem, CancellationToken.None));
    }

    [Fact]
    public void A_failed_parse_in_a_campaign_is_a_failure_of_the_simulator()
    {
        FormatException defect = Assert.Throws<FormatException>(
            static () => BuiltSuites.Checked(static () => int.Parse("x", CultureInfo.InvariantCulture), CancellationToken.None));

        var failure = CommandFailure.Of(defect, CancellationToken.None);

        Assert.Equal(ExitCodes.Harness, failure.ExitCode);
        Assert.StartsWith("the simulator failed: System.FormatException", failure.Message, StringComparison.Ordinal);
    }

    private static bool IsFormatException(object? operand) => operand is TypeReference { FullName: "System.FormatException" };

    private static SortedSet<string> TypesWith(Func<MethodBody, bool> matches)
    {
        SortedSet<string> names = new(StringComparer.Ordinal);
        foreach (string assembly in Assemblies)
        {
            using var module = ModuleDefinition.ReadModule(Path.Join(AppContext.BaseDirectory, $"{assembly}.dll"));
            names.UnionWith(
                from type in module.GetTypes()
                where type.Methods.Any(method => method.HasBody && matches(method.Body))
                select OwnerOf(type).Name);
        }

        return names;
    }

    // Lambdas and async methods are compiled to nested types.
    private static TypeDefinition OwnerOf(TypeDefinition type) => type.IsNested ? OwnerOf(type.DeclaringType) : type;
}
