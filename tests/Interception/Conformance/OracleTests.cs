using System.Diagnostics;
using SimGraph.HostedPrograms.Oracle;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>
/// Each case that hosted programs pass prints the same in a run of the library as in a process on plain .NET. Those in
/// <c>refused-cases.txt</c> are refused instead, because their calls would be real.
/// </summary>
[LinuxOnly("the cases print what Linux does")]
public sealed class OracleTests(OracleTests.PlainRun plain) : IClassFixture<OracleTests.PlainRun>
{
    private static readonly string[] Refused =
        File.ReadAllLines(RepositoryFiles.Find("tests", "Interception", "Conformance", "refused-cases.txt"));

    public static TheoryData<string> Cases => [.. CaseRunner.Names(OracleOutput.Prefixes).Where(OracleOutput.IsComparable)];

    [Theory]
    [MemberData(nameof(Cases))]
    public void A_case_prints_what_it_prints_on_plain_dotnet(string name)
    {
        string folder = Directory.CreateDirectory(Path.Join(plain.Folder, name)).FullName;
        using var output = new StringWriter();

        Violation? violation = Runs.Of(_ =>
        {
            Console.SetOut(output);
            return CaseRunner.RunAsync(folder, [name]);
        }).Violation;

        Assert.Empty(Directory.GetFileSystemEntries(folder));
        string[] simulated = [.. OracleOutput.ByCase(LinesOf($"{output}"))[name]];
        string problem = violation is not null ? $"{violation.Name}: {violation.Message}"
            : string.Join('\n', OracleOutput.Compare(name, [.. plain.Lines[name]], simulated));
        Assert.True(Refused.Contains(name) ? violation?.Name == "nondeterminism.escape" : problem is "", $"{name}: {problem}");
    }

    private static string[] LinesOf(string text) => text.TrimEnd('\n').Split('\n');

    /// <summary>The output of the cases in a process of their own, whose settings some of them change.</summary>
    public sealed class PlainRun : IDisposable
    {
        public PlainRun()
        {
            string program = RepositoryFiles.OutputOf("tests/Programs/HostedPrograms", "SimGraph.HostedPrograms");
            ProcessTextOutput run =
                Process.RunAndCaptureText("dotnet", [program, "oracle", Folder, .. CaseRunner.Names(OracleOutput.Prefixes)]);
            Assert.True(run.ExitStatus.ExitCode == 0, run.StandardError);
            Lines = OracleOutput.ByCase(LinesOf(run.StandardOutput));
        }

        public string Folder { get; } = Directory.CreateTempSubdirectory().FullName;

        public ILookup<string, string> Lines { get; }

        public void Dispose() => Directory.Delete(Folder, recursive: true);
    }
}
