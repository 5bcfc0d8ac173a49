// Packs SimGraph and installs it for the current user: dotnet run install.cs. See docs/guide/install.md.
#:property PublishAot=false
#:property SimGraphQuickBuild=true

using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

const string Help = """
    Builds SimGraph from this clone and installs it for the current user: the tools simgraph and simgraph-server,
    the template `dotnet new simgraph`, and the library packages. Run it again to update.

    Usage: dotnet run install.cs [-- OPTIONS]

      --precompile     Also compile simgraph to native code on Linux. This takes longer; demo and repro then start faster.
      --no-precompile  Do not. This is the default, except with --pack.
      --pack DIR       Only write the packages to DIR, and install nothing.
      --uninstall      Remove the tools, the template, the packages and their NuGet source.
      --help           Show this text.
    """;

using var stop = new CancellationTokenSource();
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
try
{
    await RunAsync(args, stop.Token);
    return 0;
}
catch (Exception) when (stop.IsCancellationRequested)
{
    Console.Error.WriteLine("Interrupted. Run the same command again to finish.");
    return 130;
}
catch (Exception e) when (e is InstallException or IOException or UnauthorizedAccessException)
{
    Console.Error.WriteLine($"error: {e.Message}");
    return 1;
}

void Stop(PosixSignalContext signal)
{
    signal.Cancel = true;
    stop.Cancel();
}

static async Task RunAsync(string[] arguments, CancellationToken stop)
{
    if (arguments.Any(argument => argument is "--help" or "-h" or "-?"))
    {
        Console.WriteLine(Help);
        return;
    }

    // A newcomer begins with `simgraph test`, which gains nothing from it. Packages for a feed are built once for many users.
    string? choice = arguments.LastOrDefault(argument => argument is "--precompile" or "--no-precompile");
    bool precompile = choice is null ? arguments.Contains("--pack") : choice == "--precompile";
    string[] action = [.. arguments.Where(argument => argument != choice)];
    var installation = new Installation(stop);
    var packer = new Packer((string)AppContext.GetData("EntryPointFileDirectoryPath")!, precompile, stop);
    switch (action)
    {
        case []:
            await installation.InstallAsync(packer);
            break;
        case ["--pack", [not '-', ..] folder]:
            Packages packages = await packer.PackAsync(Directory.CreateDirectory(folder).FullName);
            Console.WriteLine($"The packages of version {packages.Version} are in {Path.GetFullPath(folder)}.");
            break;
        case ["--uninstall"] when arguments.Length == 1:
            await installation.UninstallAsync();
            break;
        default:
            throw new InstallException($"The arguments '{string.Join(' ', arguments)}' are not valid.\n\n{Help}");
    }
}

internal sealed class InstallException(string message) : Exception(message);

internal sealed record Packages(string Version, string[] Ids);

/// <summary>Builds the packages of a clone in folders of their own, because an ordinary build contains paths of this machine.</summary>
internal sealed class Packer(string clone, bool precompile, CancellationToken stop)
{
    private readonly Commands _commands = new(clone, stop);
    private readonly string _work = Path.Combine(clone, "obj", "package");

    public async Task<Packages> PackAsync(string destination)
    {
        Console.WriteLine("Building the packages. The first time, this takes a few minutes.");
        Directory.CreateDirectory(_work);
        using FileStream exclusive = Lock();
        string output = Path.Combine(_work, "new"), unfinished = Path.Combine(_work, "unfinished");

        // An interrupted build can leave a partial file that looks up to date.
        Folders.Delete(File.Exists(unfinished) ? _work : output);
        Directory.CreateDirectory(output);
        File.WriteAllText(unfinished, "");
        int exitCode = await _commands.BuildAsync(
            "pack", Path.Combine(".ci", "packages.slnf"), "-c", "Release", "-nologo", "-nodeReuse:false", "--artifacts-path", _work,
            $"-p:PackageOutputPath={output}", $"-p:SimGraphChange={await ChangeAsync()}",
            $"-p:Precompile={(precompile && OperatingSystem.IsLinux() ? "true" : "false")}");
        stop.ThrowIfCancellationRequested();
        File.Delete(unfinished);
        if (exitCode != 0)
        {
            throw new InstallException($"dotnet pack failed with exit code {exitCode}; its errors are above. Nothing was installed.");
        }

        foreach (string file in Directory.GetFiles(output))
        {
            // NuGet must never see a partial package.
            string target = Path.Combine(destination, Path.GetFileName(file));
            File.Copy(file, target + ".partial", overwrite: true);
            File.Move(target + ".partial", target, overwrite: true);
        }

        const string Tool = "simgraph.";
        string[] names = [.. Directory.GetFiles(output, "*.nupkg").Select(file => Path.GetFileNameWithoutExtension(file))];
        string version = names.Single(name => name.StartsWith(Tool, StringComparison.Ordinal))[Tool.Length..];
        return new Packages(version, [.. names.Select(name => name[..^(version.Length + 1)])]);
    }

    private FileStream Lock()
    {
        try
        {
            return new FileStream(_work + ".lock", FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        }
        catch (IOException e)
        {
            throw new InstallException($"Is install.cs already running in this clone? {e.Message}");
        }
    }

    // A commit has its own version. Changed files get a new version each time, so that no cache confuses two builds.
    private async Task<string> ChangeAsync() =>
        Path.Exists(Path.Combine(clone, ".git")) && await _commands.CaptureAsync("git", "status", "--porcelain") is (0, "")
            ? ""
            : $"{DateTimeOffset.UtcNow.ToUnixTimeSeconds()}";
}

/// <summary>The tools, the template and the NuGet source of the current user. Every step can be repeated.</summary>
internal sealed class Installation(CancellationToken stop)
{
    private const string Source = "simgraph";
    private const string Templates = "SimGraph.Templates";
    private static readonly string[] Tools = ["simgraph", "simgraph-server"];
    private static readonly string Home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
    private static readonly string Feed = Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify),
        "simgraph",
        "packages");

    // In the home folder, NuGet changes the user's configuration, and not that of a project around the current folder.
    private readonly Commands _commands = new(Home, stop);

    public async Task InstallAsync(Packer packer)
    {
        Packages packages = await packer.PackAsync(Directory.CreateDirectory(Feed).FullName);

        Console.WriteLine($"Adding {Feed} as the NuGet source '{Source}'.");
        await _commands.DotnetAsync(await HasSourceAsync()
            ? ["nuget", "update", "source", Source, "--source", Feed]
            : ["nuget", "add", "source", Feed, "--name", Source]);
        await _commands.DotnetAsync("nuget", "enable", "source", Source);
        await InstallToolsAsync(packages);

        Console.WriteLine("Installing the template.");
        await RemoveTemplatesAsync();
        await _commands.DotnetAsync("new", "install", Path.Combine(Feed, $"{Templates}.{packages.Version}.nupkg"));

        Console.WriteLine($"\nSimGraph {packages.Version} is installed.");
        PrintPathHint();
        Console.WriteLine("""

            Try it in a folder outside this clone:

                simgraph demo
                dotnet new simgraph --output Shop.Tests
                dotnet test Shop.Tests
            """);
    }

    public async Task UninstallAsync()
    {
        Console.WriteLine($"Removing the tools, the template, the NuGet source '{Source}' and {Feed}.");
        foreach (string tool in Tools)
        {
            await RemoveToolAsync(tool);
        }

        await RemoveTemplatesAsync();

        // The source goes first, because a source without its folder makes restores fail.
        if (await HasSourceAsync())
        {
            await _commands.DotnetAsync("nuget", "remove", "source", Source);
        }

        Folders.Delete(Feed);
        Console.WriteLine("SimGraph is uninstalled.");
    }

    private async Task InstallToolsAsync(Packages packages)
    {
        await RemoveCachedAsync(packages);

        // With only this source, the installation needs no network and cannot take another package of the same name.
        string configuration = Path.Combine(Feed, "tools.config");
        File.WriteAllText(
            configuration,
            """<configuration><packageSources><clear /><add key="simgraph" value="." /></packageSources></configuration>""");
        foreach (string tool in Tools)
        {
            // "dotnet tool update" would keep an earlier build that has the same version.
            Console.WriteLine($"Installing the tool {tool}.");
            await RemoveToolAsync(tool);
            await _commands.DotnetAsync("tool", "install", "--global", tool, "--version", packages.Version, "--configfile", configuration);
        }
    }

    private static void PrintPathHint()
    {
        string home = Environment.GetEnvironmentVariable("DOTNET_CLI_HOME") is { Length: > 0 } custom ? custom : Home;
        string tools = Path.Combine(home, ".dotnet", "tools");
        string[] path = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        StringComparer comparer = OperatingSystem.IsLinux() ? StringComparer.Ordinal : StringComparer.OrdinalIgnoreCase;
        if (!path.Select(Path.TrimEndingDirectorySeparator).Contains(tools, comparer))
        {
            Console.WriteLine(OperatingSystem.IsWindows()
                ? $"\nThe tools are not on your PATH. Open a new terminal, or run this in PowerShell:\n\n    $env:PATH += ';{tools}'"
                : $"\nThe tools are not on your PATH. Run this, and add it to your shell's profile:\n\n    export PATH=\"$PATH:{tools}\"");
        }
    }

    // Two branches or two shallow clones can have the same version, and NuGet never replaces a package in its cache.
    private async Task RemoveCachedAsync(Packages packages)
    {
        const string Label = "global-packages: ";
        string listing = await _commands.DotnetAsync("nuget", "locals", "global-packages", "--list", "--force-english-output");
        string cache = listing.Split('\n').Single(line => line.Contains(Label, StringComparison.Ordinal)).Split(Label)[1].Trim();
        foreach (string id in packages.Ids)
        {
            Folders.Delete(Path.Combine(cache, id.ToLowerInvariant(), packages.Version.ToLowerInvariant()));
        }
    }

    private async Task<bool> HasSourceAsync() =>
        (await _commands.DotnetAsync("nuget", "list", "source")).Contains($".  {Source} [", StringComparison.OrdinalIgnoreCase);

    private async Task RemoveToolAsync(string tool)
    {
        if ((await _commands.DotnetAsync("tool", "list", "--global")).Contains($"\n{tool} ", StringComparison.Ordinal))
        {
            await _commands.DotnetAsync("tool", "uninstall", "--global", tool);
        }
    }

    private async Task RemoveTemplatesAsync()
    {
        // Without a name, this command lists the installed packages.
        if ((await _commands.DotnetAsync("new", "uninstall")).Split('\n').Any(line => line.Trim() == Templates))
        {
            await _commands.DotnetAsync("new", "uninstall", Templates);
        }
    }
}

/// <summary>Runs child processes in one folder, and ends them when the user interrupts.</summary>
internal sealed class Commands(string folder, CancellationToken stop)
{
    private static readonly string Dotnet = Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    /// <summary>Returns the output of a dotnet command that must succeed.</summary>
    public async Task<string> DotnetAsync(params string[] arguments)
    {
        (int exitCode, string output) = await CaptureAsync(Dotnet, arguments);
        return exitCode == 0
            ? output
            : throw new InstallException($"`dotnet {string.Join(' ', arguments)}` failed with exit code {exitCode}:\n{output.Trim()}");
    }

    public async Task<(int ExitCode, string Output)> CaptureAsync(string program, params string[] arguments)
    {
        using Process process = Start(new(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true });
        Task<string[]> output = Task.WhenAll(process.StandardOutput.ReadToEndAsync(stop), process.StandardError.ReadToEndAsync(stop));
        return (await WaitAsync(process), string.Concat(await output));
    }

    /// <summary>Shows the output of a build as it appears, and returns the exit code.</summary>
    public async Task<int> BuildAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo(Dotnet, arguments);

        // The settings of .ci/compile, for a compiler that lives for one build.
        start.Environment["DOTNET_TieredPGO"] = "0";
        start.Environment["DOTNET_EnableWriteXorExecute"] = "0";
        start.Environment["DOTNET_TC_CallCountThreshold"] = "200";
        start.Environment["DOTNET_gcServer"] = "0";
        start.Environment["DOTNET_gcConcurrent"] = "0";
        start.Environment["DOTNET_GCgen0size"] = "8000000";
        using Process process = Start(start);
        return await WaitAsync(process);
    }

    private Process Start(ProcessStartInfo start)
    {
        stop.ThrowIfCancellationRequested();
        start.WorkingDirectory = folder;
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception e)
        {
            throw new InstallException($"Cannot start {start.FileName}. Is it installed and on the PATH? {e.Message}");
        }
    }

    private async Task<int> WaitAsync(Process process)
    {
        try
        {
            await process.WaitForExitAsync(stop);
            return process.ExitCode;
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync(CancellationToken.None);
            throw;
        }
    }
}

internal static class Folders
{
    public static void Delete(string folder)
    {
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
