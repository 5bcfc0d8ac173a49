using System.Net;
using System.Net.Sockets;

namespace SimGraph.FlakyTests;

/// <summary>Tests that pass, but leak a resource under every seed.</summary>
[TestClass]
public sealed class Leaky
{
    [Test]
    public void Task_outlives_test() => _ = PollAsync();

    [Test]
    public void Blocked_task_outlives_test() => _ = Task.Run(static () => Thread.Sleep(Timeout.Infinite));

    [Test]
    public void Thread_outlives_test() => new Thread(static () => Thread.Sleep(Timeout.Infinite)) { IsBackground = true }.Start();

    [Test]
    public void Socket_outlives_test() => new TcpListener(IPAddress.Loopback, 0).Start();

    [Test]
    public void File_outlives_test() => File.Create(Path.Join(Path.GetTempPath(), "left.txt")).WriteByte(1);

    private static async Task PollAsync()
    {
        while (true)
        {
            await Task.Delay(100);
        }
    }
}
