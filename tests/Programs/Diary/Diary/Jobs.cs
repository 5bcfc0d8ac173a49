using System.Reflection;
using System.Runtime.InteropServices;
using SimGraph.Checks;

namespace Diary;

/// <summary>The ways in which a console program ends. Each job writes what has happened to the file log.txt.</summary>
internal static class Jobs
{
    public static int Run(string job)
    {
        AppDomain.CurrentDomain.ProcessExit += static (_, _) => Log("exit handler");
        switch (job)
        {
            case "describe":
                string location = typeof(Jobs).Assembly.Location;
                Log(Path.GetRelativePath(Path.GetPathRoot(location)!, Environment.CommandLine).Replace('\\', '/'));
                Log(Assembly.LoadFrom(location) == Assembly.GetEntryAssembly() ? "same assembly" : "another assembly");
                Log(Type.GetType("Diary.Jobs, Diary") == typeof(Jobs) ? "same type" : "another type");
                break;
            case "thread":
                new Thread(static () =>
                {
                    Thread.Sleep(1000);
                    Log("foreground thread");
                }).Start();
                break;
            case "wait":
                ThreadPool.RegisterWaitForSingleObject(new ManualResetEvent(false), static (_, _) => Log("never"), null, -1, true);
                break;
            case "open":
                File.Create("open.txt").WriteByte(1);
                break;
            case "sleep":
                Thread.Sleep(Timeout.Infinite);
                break;
            case "signal":
                using (var stopping = new ManualResetEventSlim())
                using (PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal =>
                {
                    signal.Cancel = true;
                    stopping.Set();
                }))
                {
                    stopping.Wait();
                    Log("signal");
                }

                break;
            case "throw":
                Check.Reachable(job.Length > 1 ? "one-of-two-names" : "the-other-name");
                Check.Reachable("diary-gives-up");
                throw new InvalidDataException("the job has failed");
        }

        return job == "fail" ? 3 : 0;
    }

    private static void Log(string text) => File.AppendAllText("log.txt", $"{text};");
}
