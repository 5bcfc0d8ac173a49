using System.Globalization;
using System.Runtime.Versioning;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>What native programs see of the simulated disk and of the real file system.</summary>
[SupportedOSPlatform("linux")]
public sealed class NativeFileTests(PatchingFixture fixture)
{
    private const string Python = "/usr/bin/python3";

    [Fact]
    public void Real_files_never_change_and_neither_their_metadata_nor_their_neighbors_enter_the_run()
    {
        using var folder = new TemporaryFolder();
        using var neighbor = new TemporaryFolder();
        string real = Path.Join(folder.Path, "real"), volume = Path.Join(folder.Path, "volume");
        HostedService service = Shell($"""
            cd {real}; ls -f | xargs; stat -c '%n %s %a %U %Y' a; ls -li . >/dev/null
            echo changed >>a; chmod 700 b; mv b c; echo * $(cat a c); rm a; mv ../real ../moved; echo ../*/*
            cd /usr/share; ls | xargs; cat a; echo more >>a; cat a | xargs
            cd /tmp; test -e {Path.GetFileName(neighbor.Path)} || echo hidden
            mkdir {Path.GetFileName(neighbor.Path)}; cd {Path.GetFileName(neighbor.Path)}
            printf '#!/bin/sh\necho script\n' >s; chmod +x s; ln s t; rm s; ./t
            """) with { Volumes = [new("/usr/share", volume)] };

        (RunResult first, List<string> lines) = Install("a", "b");
        Assert.Equal([". .. a b", "a 5 644 postgres 946684800", "a c real changed real", "../moved/c ../volume/a ../volume/b"], lines[..4]);
        Assert.Equal(["a b", "real", "real more", "hidden", "script"], lines[4..]);
        Assert.Equal(["real\n", "real\n"], [File.ReadAllText(Path.Join(real, "a")), File.ReadAllText(Path.Join(volume, "a"))]);
        Assert.Equal(first.Hash, Install("b", "a").Result.Hash);

        (RunResult Result, List<string> Lines) Install(params string[] names)
        {
            foreach (string path in names.SelectMany(name => (string[])[Path.Join(real, name), Path.Join(volume, name)]))
            {
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                File.WriteAllText($"{path}.new", "real\n");
                File.SetUnixFileMode($"{path}.new", (UnixFileMode)(names[0] == "a" ? 0b110_100_100 : 0b110_110_100));
                File.Move($"{path}.new", path, overwrite: true);
            }

            return Run(service);
        }
    }

    [Fact]
    public void A_power_loss_takes_only_what_was_not_flushed()
    {
        HostedService service = Shell("""
            if cd /data 2>/dev/null; then echo $(cat file/a through/a all/a); cat none/* 2>/dev/null | wc -w; exit; fi
            mkdir -p /data/all /data/file /data/through /data/none; cd /data
            echo 3 >all/a; sync; echo 1 >file/a; sync file/a; echo 2 | dd of=through/a oflag=dsync status=none
            for i in $(seq 20); do echo $i >none/$i; done; sleep 100
            """);
        List<string> lines = Run(service, At(MachineFaultKind.PowerLoss, 1)).Lines;
        Assert.Equal("1 2 3", lines[0]);
        Assert.InRange(int.Parse(lines[1], CultureInfo.InvariantCulture), 0, 19);
    }

    [Fact]
    public void Disk_faults_fail_the_calls_and_a_write_reports_the_bytes_that_fit()
    {
        HostedService service = Shell("""
            cd /tmp; echo a >f; sleep 1.5
            dd if=/dev/zero of=f bs=10000 count=1 oflag=append conv=notrunc 2>&1 | cut -d, -f1 | grep -v records
            sleep 2; cat f 2>&1; sleep 2; sync f 2>&1; sleep 2; wc -c <f
            """);
        Assert.Equal(
            [
                "dd: error writing 'f': No space left on device", "4094 bytes (4.1 kB", "cat: f: Input/output error",
                "sync: error syncing 'f': Input/output error", "4096",
            ],
            Run(service, At(MachineFaultKind.DiskFull, 1), At(MachineFaultKind.ReadError, 3), At(MachineFaultKind.FailedFlush, 5)).Lines);
    }

    [Fact]
    public void Processes_share_views_and_locks_and_a_crash_keeps_their_stores()
    {
        InstalledPrograms.RequireThat(File.Exists(Python), Python);
        const string Program = """
            import fcntl, mmap, os, time
            if os.path.exists('/moved'):
                print(open('/moved/f').read(6))
                os._exit(0)
            os.mkdir('/data'); os.chdir('/data'); os.rename('/data', '/moved')
            f = os.open('f', os.O_RDWR | os.O_CREAT); os.write(f, b'.' * 8192)
            shared, private = mmap.mmap(f, 0), mmap.mmap(f, 0, flags=mmap.MAP_PRIVATE)
            shared[0:1] = b'a'; os.pwrite(f, b'b', 1); private[2:3] = b'p'; shared.flush()
            print(os.pread(f, 3, 0).decode(), shared[:3].decode(), private[:3].decode())
            fcntl.lockf(f, fcntl.LOCK_EX, 10); start = time.monotonic()
            if not os.fork():
                for offset in 10, 9:
                    fcntl.lockf(f, fcntl.LOCK_EX, 1, offset); print('locked after', round(time.monotonic() - start, 1))
                shared[4:5] = b'c'
            time.sleep(0.3); os.close(os.open('f', os.O_RDONLY)); time.sleep(100)
            """;
        Assert.Equal(
            ["ab. ab. abp", "locked after 0.0", "locked after 0.3", "ab..c."],
            Run(new HostedService("m", new HostedProgram(Python, ["-ISu", "-c", Program])), At(MachineFaultKind.Crash, 1)).Lines);
    }

    private static HostedService Shell(string script) => new("m", new HostedProgram("/bin/sh", ["-c", script]));

    private static HostedFault At(MachineFaultKind kind, int second) =>
        new(kind, "m", TimeSpan.FromSeconds(1)) { From = TimeSpan.FromSeconds(second) };

    private (RunResult Result, List<string> Lines) Run(HostedService service, params HostedFault[] faults)
    {
        InstalledPrograms.RequireTracing();
        var lines = new List<string>();
        var system = new HostedSystem([service], "m");
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan { RunTimeout = RealTime.NoTimeout, Faults = faults });
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime, Print = line => lines.Add(line.Split('|', 2)[1].Trim()) };
        RunResult result = scenario.Run(new ScenarioRequest { Seed = 1, Choices = new SeededChoices(1) }, plan).Result;
        Assert.Null(result.Violation);
        return (result, lines);
    }
}
