using SimGraph.Hosting.Native;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>What entry scripts learn about other processes. Each script prints the same on Linux and in the simulator.</summary>
public sealed class ProcessFileTests
{
    private const string Processes = """
        sleep 1000 & child=$!
        until [ "$(ps -o comm=,state= $child | xargs)" = "sleep S" ]; do :; done
        ps -o args= $child; [ $(ps -o ppid= $child) = $$ ] && [ $(pgrep -P $$ -x sleep) = $child ] && echo child
        kill -STOP $child; until grep 'State:.T' /proc/$child/status; do :; done
        kill -KILL $child; wait $child 2> /dev/null; ps $child > /dev/null || echo gone
        cat /proc/$$/comm; stat -c %F /proc/self /proc/$$ /proc/$$/fd/1; grep -cw -m 1 avx /proc/cpuinfo
        sh -c 'readlink /proc/$$/fd/1 | tr -d 0-9; (echo passed > /proc/$$/fd/1) > /dev/null; :' | cat
        KEY=value sh -c 'grep -z ^KEY= /proc/$$/environ | tr "\0" "\n"'
        """;

    private const string Sockets = """
        use IO::Socket::INET;
        $server = IO::Socket::INET->new(Listen => 1, LocalAddr => '127.0.0.1');
        $client = IO::Socket::INET->new('127.0.0.1:' . $server->sockport);
        for $socket ($server, $client) {
            ($inode) = readlink("/proc/$$/fd/" . fileno $socket) =~ /^socket:\[(\d+)\]$/;
            open TABLE, '/proc/net/tcp';
            ($row) = grep { $_->[9] eq $inode } map { [split] } <TABLE>;
            print "@$row[1..3]\n" =~ s/:(\w+)/hex $1 == $server->sockport ? ':server' : ''/ger;
        }
        """;

    // The call is prctl(PR_SET_CHILD_SUBREAPER), as in `tini -s`.
    private const string Orphans = """
        $| = 1; $first = $$; print syscall(157, 36, 1), "\n";
        if (!fork) { $parent = $$; exit 3 if fork; 1 while getppid == $parent; exit(getppid == $first ? 4 : 5) }
        push @codes, $? >> 8 while wait > 0;
        print join(' ', sort @codes), "\n";
        """;

    [Theory]
    [InlineData("sh", "-c", Processes, "passed")]
    [InlineData("perl", "-e", Sockets, "0100007F:server 00000000 0A")]
    [InlineData("perl", "-e", Orphans, "3 4")]
    public async Task A_script_sees_what_it_sees_on_Linux(string interpreter, string option, string script, string expected)
    {
        InstalledPrograms.Require("ps");
        InstalledPrograms.RequireTracing();
        string path = InstalledPrograms.Require(interpreter);
        ChildResult real = await ChildProcess.RunAsync(
            new ChildCommand(path, [option, script], "/", RealTime.NoTimeout), TestContext.Current.CancellationToken);
        Assert.Contains(expected, real.Out);

        var command = new NativeCommand(path, [option, script], ["PATH=/usr/bin:/bin"], "/");
        Assert.Equal([.. real.Out, "ended with 0"], NativeProcessTests.RunCommand(command, seed: 1).Lines);
    }
}
