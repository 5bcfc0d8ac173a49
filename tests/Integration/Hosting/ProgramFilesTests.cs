using System.Text.Json.Nodes;
using Mono.Cecil;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Model.Programs;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The forms in which a program can be passed, made by the installed SDK.</summary>
public sealed class ProgramFilesTests(PatchingFixture fixture) : IDisposable
{
    private const string Project =
        """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup><OutputType>Exe</OutputType><TargetFramework>net11.0</TargetFramework></PropertyGroup>
        </Project>
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph programs ").FullName;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact, Nightly("hosting")]
    public async Task A_source_folder_is_built_and_its_output_is_found_in_each_form()
    {
        Write("Greeter.csproj", Project);
        Write("Program.cs", """System.Console.WriteLine($"hello {args[0]} in {System.DateTime.UtcNow.Year}");""");
        var start = new DateTimeOffset(2030, 6, 1, 0, 0, 0, TimeSpan.Zero);
        var world = new HostedWorld { Runtime = fixture.Runtime, RunLimit = RealTime.NoTimeout, Start = start };
        world.Add("a", new HostedProgram(_folder, "you"));
        Assert.Contains("a | hello you in 2030", await world.RunAsync(1, Cancellation), StringComparison.Ordinal);

        string output = Path.Join(_folder, "bin", "Release", "net11.0");
        File.Copy(Path.Join(output, "Greeter"), Path.Join(output, "renamed"));
        string[] forms = [output, Path.Join(output, "Greeter"), Path.Join(output, "renamed"), Path.Join(output, "Greeter.dll")];
        Assert.All(forms, form => Assert.Equal(Path.Join(output, "Greeter.dll"), AssemblyOf(form)));

        string[] publish = ["publish", "--disable-build-servers", "-p:PublishSingleFile=true", "-p:SelfContained=false"];
        Assert.Equal(0, ToolProcess.Run(ToolProcess.Dotnet, [.. publish, "-o", "single"], _folder, Cancellation).ExitCode);
        Assert.False(File.Exists(Path.Join(_folder, "single", "Greeter.dll")));
        string executable = Path.Join(_folder, "single", "Greeter");
        string extracted = SingleFileBundle.Extract(executable, await File.ReadAllBytesAsync(executable, Cancellation), _folder);
        world = new HostedWorld { Runtime = fixture.Runtime, RunLimit = RealTime.NoTimeout }
            .Add("b", new HostedProgram(extracted, "again"));
        Assert.Contains("b | hello again in 2026", await world.RunAsync(1, Cancellation), StringComparison.Ordinal);
    }

    [Fact]
    public void A_build_runs_source_generators_and_leaves_analyzers_to_the_next_build_that_asks_for_them()
    {
        Write("Checked.csproj", Project);
        Write(".editorconfig", "[*.cs]\ndotnet_diagnostic.CA2200.severity = error");
        Write(
            "Program.cs",
            """
            using System.Text.RegularExpressions;
            try { Digit(); } catch (System.Exception e) { throw e; }
            partial class Program { [GeneratedRegex("[0-9]")] private static partial Regex Digit(); }
            """);
        string project = Path.Join(_folder, "Checked.csproj");
        Assert.True(File.Exists(ProjectBuild.Run(project, Cancellation)));

        var analyzing = new BuildOptions { Properties = ["RunAnalyzers=true"], SkipsRestore = true };
        UsageException failure = Assert.Throws<UsageException>(() => ProjectBuild.Run(project, analyzing, Cancellation));
        Assert.Contains("error CA2200", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_starts_with_stale_files_the_settings_of_native_AOT_and_its_own_trusted_certificates()
    {
        foreach (string file in Directory.GetFiles(Path.GetDirectoryName(BuiltPrograms.Hosted)!))
        {
            File.Copy(file, Path.Join(_folder, Path.GetFileName(file)));
        }

        var name = new AssemblyNameDefinition("System.Linq", new Version(99, 0));
        using AssemblyDefinition newer = AssemblyDefinition.CreateAssembly(name, name.Name, ModuleKind.Dll);
        newer.Write(Path.Join(_folder, "System.Linq.dll"));
        Write("System.Console.dll", string.Empty);
        Write(
            Path.ChangeExtension(Path.GetFileName(BuiltPrograms.Hosted), ProgramFiles.Configuration),
            """{"runtimeOptions":{"configProperties":{"System.Runtime.CompilerServices.RuntimeFeature.IsDynamicCodeSupported":false}}}""");
        var program = new HostedProgram(_folder, "trust")
        {
            Environment = new Dictionary<string, string> { ["SSL_CERT_DIR"] = "/trust/all", ["SSL_CERT_FILE"] = "/trust/one.pem" },
        };
        HostedWorld world = new HostedWorld { Runtime = fixture.Runtime, RunLimit = RealTime.NoTimeout }.Add("a", program);
        string output = await world.RunAsync(1, Cancellation);
        Assert.Contains("trusted: CN=file CN=folder CN=user.", output, StringComparison.Ordinal);

        // The thumbprint covers a new key and its signature.
        Assert.Equal(output, await world.RunAsync(1, Cancellation));
    }

    [Theory]
    [InlineData("true", "true")]
    [InlineData("false", null)]
    [InlineData(null, null)]
    public void The_shared_runtime_lacks_a_feature_only_if_no_program_needs_it(string? other, string? expected)
    {
        const string Invariant = "System.Globalization.Invariant";
        HostedCommand Program(string name, string? value)
        {
            string? property = value is null ? null : $"\"{Invariant}\": {value}";
            Write(name + ProgramFiles.Configuration, $$"""{ "runtimeOptions": { "configProperties": { {{property}} } } }""");
            return new HostedCommand(name, Path.Join(_folder, $"{name}.dll"), []);
        }

        string merged = RunConfiguration.Write([Program("a", "true"), Program("b", other), new HostedCommand("native", "/bin/sh", [])]);
        Assert.Equal(expected, JsonNode.Parse(File.ReadAllText(merged))!["runtimeOptions"]!["configProperties"]![Invariant]?.ToString());
    }

    [Fact]
    public void A_project_that_does_not_build_is_refused_with_its_errors()
    {
        string project = Write("Broken.csproj", """<Project><Target Name="Build"><Error Text="on purpose" /></Target></Project>""");
        string message = Assert.Throws<UsageException>(() => AssemblyOf(project)).Message;
        Assert.StartsWith($"{project} does not build:", message, StringComparison.Ordinal);
        Assert.Contains("on purpose", message, StringComparison.Ordinal);
    }

    [Fact]
    public void What_cannot_be_hosted_is_refused_with_what_to_pass_instead()
    {
        Refused(_folder, "there is no program in the folder");
        Refused(Write("run.sh", "#!/bin/sh"), "is not a .NET program; pass a .dll, a project");
        Refused(Write("empty.dll", string.Empty), "is not a .NET program");
        Refused(Write("All.sln", string.Empty), "pass one of its projects");
        Refused(Write("arm", "\u007FELF"), "is native code, but not a program for Linux on x64");
        Refused(typeof(Assert).Assembly.Location, "is a library without Main");

        string copy = Path.Join(_folder, "New.dll");
        File.Copy(BuiltPrograms.Hosted, copy);
        Write(
            "New.runtimeconfig.json",
            """{ "runtimeOptions": { "framework": { "name": "Microsoft.NETCore.App", "version": "99.0.0" } } }""");
        Refused(copy, "needs Microsoft.NETCore.App 99.0.0");

        Write("A.csproj", Project);
        Write("B.fsproj", Project);
        Refused(_folder, "pass one of them: A.csproj, B.fsproj");
    }

    private static void Refused(string path, string reason) =>
        Assert.Contains(reason, Assert.Throws<UsageException>(() => AssemblyOf(path)).Message, StringComparison.Ordinal);

    private static string AssemblyOf(string path) =>
        HostedCommandText.Parse(new ProgramFiles(static _ => { }).Resolve([$"m='{path}'"], Cancellation)[0]).Program;

    private string Write(string name, string text)
    {
        File.WriteAllText(Path.Join(_folder, name), text);
        return Path.Join(_folder, name);
    }
}
