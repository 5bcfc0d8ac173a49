using SimGraph.Hosting.Native;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The files, programs and users of a native machine whose root is an image.</summary>
public sealed class ImageRootTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Links_stay_in_the_image_and_changes_go_to_copies_wherever_it_is_unpacked()
    {
        const string Script = """
            show() { stat -c '%n %a %u %.10y' "$@"; }
            read -r line < /srv/out/group; echo $line; [ -e /usr/bin/env ] || echo hidden
            show /srv /srv/old; echo more >> /srv/old; : > /srv/new; show /srv /srv/old /srv/new
            mv /srv /moved; rm /moved/out /etc/group; echo /srv* /moved/* /etc/g*; show /moved
            while read -r line; do echo $line; done < /moved/old
            """;
        (RunResult result, List<string> lines) = await RunInAsync("a");

        Assert.Equal(
            [
                "root:x:0:", "hidden", "/srv 750 70 2020-02-03", "/srv/old 640 70 2020-02-03", "/srv 750 70 2026-01-01",
                "/srv/old 640 70 2026-01-01", "/srv/new 644 0 2026-01-01", "/srv* /moved/new /moved/old /etc/g*",
                "/moved 750 70 2026-01-01", "first", "more", "ended with 0",
            ],
            lines);
        Assert.Equal(result.Hash, (await RunInAsync("a-folder-with-a-much-longer-name")).Result.Hash);

        async Task<(RunResult Result, List<string> Lines)> RunInAsync(string name)
        {
            TinyImage image = await TinyImage.OfAsync(Path.Join(_folder.Path, name), "sh stat mv rm");
            image.AddFolder("srv", "750", owner: 70);
            image.AddText("srv/old", "first\n", "640", owner: 70);
            image.AddLink("srv/out", "../../../../../../etc");
            return Run(image, Script);
        }
    }

    [Fact]
    public async Task Root_changes_owners_and_becomes_a_user_who_cannot_do_either()
    {
        TinyImage image = await TinyImage.OfAsync(_folder.Path, "sh stat id chown setpriv");
        image.AddFile("tools/id-of-owner", File.ReadAllBytes(InstalledPrograms.Require("id")), "4755", owner: 5);
        const string Script = """
            chown app:extra /etc/passwd; stat -c %u:%g /etc/passwd
            exec setpriv --reuid app --regid app --clear-groups --inh-caps=-all --ambient-caps=-all --bounding-set=-all sh -c '
                id -G; : > /own; stat -c %u:%g /own; id-of-owner -u; exec 2> /dev/null
                chown root /own || echo no chown; setpriv --reuid 0 id || echo no root'
            """;

        Assert.Equal(["70:72", "71", "70:71", "5", "no chown", "no root", "ended with 0"], Run(image, Script).Lines);
        Assert.Equal(
            ["0 0 /root", "70 71 72 /srv", "70 72 /srv", "9 0 /", "sh does not start: the image has no user or group 'x'"],
            ",app,70:extra,9,x".Split(',').Select(user => Run(image, "echo $(id -u; id -G) $HOME", user).Lines[0]));
    }

    [Fact]
    public async Task Programs_use_the_loader_of_the_image_and_damaged_ones_fail_alone()
    {
        TinyImage image = await TinyImage.OfAsync(_folder.Path, "sh cp rm readlink ldconfig");
        image.AddText("tools/script", "#!/bin/sh\necho $0 $1", "755");
        image.AddFile("tools/cut", File.ReadAllBytes("/bin/sh")[..2000]);
        const string Script = """
            exec 2> /dev/null
            readlink /proc/self/exe; script one; cp /bin/sh /copy; /copy -c 'echo $0'; cut; echo damaged $?
            rm /lib64/ld-linux-x86-64.so.2; /copy; echo no loader $?; ldconfig --version > /dev/null; echo static $?
            """;

        Assert.Equal(
            ["/tools/readlink", "/bin/script one", "/copy", "damaged 139", "no loader 127", "static 0", "ended with 0"],
            Run(image, Script).Lines);
    }

    [Fact]
    public async Task Root_changes_its_user_with_chroot_and_writes_to_process_1()
    {
        TinyImage image = await TinyImage.OfAsync(_folder.Path, "sh id chroot");
        const string Script = "exec 2> /dev/null; chroot --userspec=app / id -u > /proc/1/fd/1; chroot --userspec=app / chroot / id";
        Assert.Equal(["70", "ended with 125"], Run(image, Script).Lines);
    }

    private static (RunResult Result, List<string> Lines) Run(TinyImage image, string script, string user = "") => NativeProcessTests
        .RunCommand(new NativeCommand("sh", ["-c", script], ["PATH=/none:/bin"], "/") { Image = image.Index, User = user }, seed: 1);
}
