// The command to repeat a test depends on its runner. `dotnet test` takes a filter, whose syntax differs between VSTest and
// Microsoft.Testing.Platform. A standalone test program (xunit's, or one without a framework) is simply started again.

using System.Globalization;
using System.Reflection;
using System.Reflection.Emit;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;

namespace SimGraph.Simulation.Testing;

/// <summary>Builds the command that reruns a test with this process's test runner.</summary>
internal static class RepeatCommand
{
    private const string XunitRunner = "xunit.v3.core";

    public static RunCommands OfSeed(ulong seed, TestName test) =>
        OfRun((TestVariables.SeedName, seed.ToString(CultureInfo.InvariantCulture)), test);

    public static RunCommands OfRecording(string path, TestName test) => OfRun((TestVariables.ReplayName, path), test);

    /// <summary>Returns the command, prefixed with assignments of environment variables.</summary>
    public static string With(TestName test, params (string Name, string Value)[] variables)
    {
        string[] loaded = [.. AppDomain.CurrentDomain.GetAssemblies().Select(static assembly => $"{assembly.GetName().Name}")];
        bool isXunit = loaded.Contains(XunitRunner);
        bool isPlatform = isXunit ? PrefersPlatform(Assembly.GetEntryAssembly()?.EntryPoint)
            : loaded.Contains("Microsoft.Testing.Platform");
        string? entry = Assembly.GetEntryAssembly()?.GetName().Name;
        string[] arguments = Environment.GetCommandLineArgs();
        string command = Of(test, entry, Environment.ProcessPath, arguments, isXunit, isPlatform);

        variables = test.Row?.Key is { } row ? [.. variables, (TestRow.Variable, row)] : variables;

        // Microsoft.Testing.Platform has no option for NUnit's seed of random arguments.
        if (test.RandomSeed is { } seed && !command.Contains(" NUnit.RandomSeed=", StringComparison.Ordinal))
        {
            string settings = FormattableString.Invariant($"<RunSettings><NUnit><RandomSeed>{seed}</RandomSeed></NUnit></RunSettings>");
            variables = [.. variables, ("TESTINGPLATFORM_EXPERIMENTAL_VSTEST_RUNSETTINGS", settings)];
        }

        // The program of xunit has no option against an empty selection. In PowerShell, the variable would stay set for other programs.
        if (command.Contains(" -method ", StringComparison.Ordinal) && !OperatingSystem.IsWindows())
        {
            variables = [.. variables, (TestProcess.HooksName, typeof(RepeatCommand).Assembly.GetName().Name!)];
        }

        IEnumerable<string> assignments = variables.Select(static variable => OperatingSystem.IsWindows()
            ? PowerShellSyntax.Assign(variable.Name, variable.Value)
            : $"{variable.Name}={Quoted(variable.Value)} ");
        return string.Concat(assignments) + (OperatingSystem.IsWindows() ? PowerShellSyntax.Call(command) : command);
    }

    /// <param name="test">The test.</param>
    /// <param name="entry">The name of this process's entry assembly.</param>
    /// <param name="process">The path of the executable.</param>
    /// <param name="arguments">The command line, starting with the program.</param>
    /// <param name="isXunit">Whether xunit v3, which has its own filter options, runs the test.</param>
    /// <param name="isPlatform">Whether Microsoft.Testing.Platform runs it.</param>
    public static string Of(TestName test, string? entry, string? process, string[] arguments, bool isXunit, bool isPlatform = false)
    {
        // VSTest has its own host process, which starts xunit programs with a response file. By default it accepts an empty selection, and
        // without the project, the other projects of a solution would be such.
        string project = test.Project is { } file ? $"{Quoted(file)} " : string.Empty;
        if (entry is "testhost" or "testhost.x86" || arguments is [_, "@@", ..])
        {
            return $"dotnet test {project}--filter {QuotedFilter(test.Filter)} -- RunConfiguration.TreatNoTestsAsError=true"
                + (test.IsExplicit ? " xUnit.Explicit=on" : null)
                + (test.RandomSeed is { } seed ? FormattableString.Invariant($" NUnit.RandomSeed={seed}") : null);
        }

        string filter = isXunit ? $"--filter-method \"{test.XunitPattern}\"{(test.IsExplicit ? " --explicit on" : null)}"
            : test.TreeNode is { } node ? $"--treenode-filter \"{node}\""
            : $"--filter {QuotedFilter(test.Filter)}";
        if (arguments.Contains("--server") || arguments.Contains("--internal-msbuild-node"))
        {
            return $"dotnet test {(project is not "" && arguments.Contains("dotnettestcli") ? $"--project {project}" : null)}-- {filter}";
        }

        string program = Path.GetFileNameWithoutExtension(process) == "dotnet"
            ? $"dotnet {Quoted(arguments[0])}"
            : Quoted(process ?? arguments[0]);
        return isPlatform ? $"{program} {filter}"
            : isXunit ? $"{program} -method \"{test.XunitPattern}\"{(test.IsExplicit ? " -explicit on" : null)}"
            : string.Join(' ', [program, .. arguments.Skip(1).Select(Quoted)]);
    }

    // A program of xunit has two runners. Its Main calls one for certain options, and at its end the other.
    private static bool PrefersPlatform(MethodInfo? main) => main is not null
        && UsedMembers.UsesOf(main, static operand => operand == OperandType.InlineMethod)
            .Select(static use => use.Member.DeclaringType?.Name)
            .LastOrDefault(static type => type is "ConsoleRunner" or "TestPlatformTestFramework") is "TestPlatformTestFramework";

    private static RunCommands OfRun((string Name, string Value) run, TestName test) =>
        new(With(test, run), With(test, run, (TestVariables.BreakName, "{step}")));

    // Within double quotes, an interactive shell expands "!".
    private static string QuotedFilter(string filter) => filter.Contains('!', StringComparison.Ordinal) ? $"'{filter}'" : $"\"{filter}\"";

    private static string Quoted(string argument) => OperatingSystem.IsWindows() ? PowerShellSyntax.Quote(argument)
        : argument.AsSpan().ContainsAny("\"$`\\!") ? $"'{argument.Replace("'", @"'\''", StringComparison.Ordinal)}'"
        : argument.Any(" '()&|;<>*?#".Contains) ? $"\"{argument}\"" : argument;
}
