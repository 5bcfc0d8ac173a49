using System.Globalization;
using System.Reflection;
using SimGraph.CoyoteRewriter;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Coyote;

/// <summary>Code that breaks under Coyote's rewriting causes a build error at its line; other code passes.</summary>
public sealed class RewriteCheckTests
{
    private static readonly string Assembly = typeof(RefusedExamples).Assembly.Location;
    private static readonly string OwnName = Path.GetFileNameWithoutExtension(Assembly);
    private static readonly Finding[] Found = [.. new AssemblyReview([OwnName, "SimGraph.Runtime"], []).Review(Assembly)];

    public static TheoryData<string> Refused => [.. MethodsOf(typeof(RefusedExamples))];

    public static TheoryData<string> Forms => [.. RefusedForms.All.Select(static form => form.Name).Distinct()];

    [Theory]
    [MemberData(nameof(Refused))]
    public void A_refused_form_is_found_at_its_line(string method)
    {
        Finding finding = Found.First(finding => finding.Method == $"{nameof(RefusedExamples)}.{method}");
        Assert.EndsWith("RefusedExamples.cs", finding.File, StringComparison.Ordinal);
        string[] lines = File.ReadAllLines(RepositoryFiles.Find("tests", "Integration", "Coyote", "RefusedExamples.cs"));
        int declared = Array.FindIndex(
            lines,
            line => line.Contains($" {method}(", StringComparison.Ordinal) || line.Contains($" {method}<", StringComparison.Ordinal)) + 1;
        Assert.InRange(finding.Line, declared, declared + 5);
    }

    [Theory]
    [MemberData(nameof(Forms))]
    public void Every_refused_form_has_an_example(string form) =>
        Assert.Contains(
            Found, finding => finding.Form.Name == form && finding.Method.StartsWith(nameof(RefusedExamples), StringComparison.Ordinal));

    [Fact]
    public void Another_version_of_Coyote_is_refused_and_left_unchanged()
    {
        using var folder = new TemporaryFolder();
        using var output = new StringWriter();
        string other = Path.Join(folder.Path, "Microsoft.Coyote.dll");
        string original = typeof(Assert).Assembly.Location;
        File.Copy(original, other);
        Assert.Equal(1, CoyoteModule.ChangeAll(folder.Path, output));
        Assert.Contains("error FINE005: the build can change only Coyote 1.7.11", output.ToString(), StringComparison.Ordinal);
        Assert.Equal(File.ReadAllBytes(original), File.ReadAllBytes(other));
    }

    [Fact]
    public void Allowed_forms_are_not_reported() =>
        Assert.DoesNotContain(Found, static finding => finding.Method.StartsWith(nameof(AllowedExamples), StringComparison.Ordinal));

    [Fact]
    public void A_value_task_of_a_rewritten_assembly_may_be_passed_on()
    {
        // The same code, when the assembly that it calls is rewritten too.
        string called = typeof(Stream).Assembly.GetName().Name!;
        string[] names = [OwnName, called, "System.Runtime"];
        Finding[] found = [.. new AssemblyReview(names, []).Review(Assembly)];
        Assert.Contains(Found, static finding => finding.Method.EndsWith(".ForwardedValueTask", StringComparison.Ordinal));
        Assert.DoesNotContain(found, static finding => finding.Method.EndsWith(".ForwardedValueTask", StringComparison.Ordinal));
    }

    [Fact]
    public void Errors_are_printed_in_compiler_format()
    {
        using var output = new StringWriter();
        Assert.Equal(1, RewriteCheckProgram.Run([Assembly], output));
        string line = output.ToString().Split('\n')
            .First(static line => line.Contains("RefusedExamples.LockObject", StringComparison.Ordinal));
        Assert.Matches(
            @"^\S.*RefusedExamples\.cs\(\d+,\d+\): error FINE002: RefusedExamples\.LockObject: System\.Threading\.Lock is refused", line);
    }

    [Fact]
    public void A_namespace_can_be_excluded()
    {
        using var output = new StringWriter();
        Assert.Equal(0, RewriteCheckProgram.Run([Assembly, "--except=SimGraph"], output));
        Assert.Equal(string.Empty, output.ToString());
    }

    [Fact]
    public void A_missing_assembly_is_an_error()
    {
        using var output = new StringWriter();
        Assert.Equal(2, RewriteCheckProgram.Run([Assembly + ".gone"], output));
        Assert.Contains("error FINE000", output.ToString(), StringComparison.Ordinal);
    }

    private static IEnumerable<string> MethodsOf(Type type) => type
        .GetMethods(BindingFlags.Instance | BindingFlags.Static | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)
        .Where(static method => method.IsAssembly)
        .Select(static method => method.Name);
}
