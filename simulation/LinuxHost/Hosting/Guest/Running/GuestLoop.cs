using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Channel;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Reuse;
using SimGraph.Hosting.Guest.Runtime.SystemCalls;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Running;

/// <summary>The process in which hosted programs run. <c>RunProcess</c> starts it on a private runtime, and sends it requests.</summary>
internal static partial class GuestLoop
{
    /// <summary>Executes all requests of the parent, and ends the process.</summary>
    /// <param name="extend">Creates the extension of a run, or returns null if its plan needs none.</param>
    public static void Serve(Func<HostedRequest, ParentChannel, IRunExtension?>? extend = null)
    {
        CoreStateCalls.Install();
        OpenSslRandom.Install();
        var parent = new ParentChannel();
        var memory = new WarmMemory();
        ProgramLoader? loader = null;
        while (parent.ReadRequest() is { } request)
        {
            loader ??= new ProgramLoader(request.Plan, request.IsWarm)
            {
                LoadListener = request.Plan.ReplacesMain ? parent.SendLoad : null,
                Rewriter = parent.TryRewrite,
            };

            // For one run only: between warm runs, the kernel can move this process to a free processor.
            using var pin = new ProcessorPin();
            var run = new HostedRun(request, loader, parent, extend?.Invoke(request, parent));
            RunResult result = run.Run();
            bool continues = request.IsWarm && memory.TryMakeRoom();
            if (continues)
            {
                run.Release();
                loader.EndRun();
                FinalizerQueue.Drain();
            }

            parent.SendResult(result, isLast: !continues);
        }

        // Threads of hosted programs stay blocked forever, so the process cannot shut down normally.
        Exit(0);
    }

    [LibraryImport("libc", EntryPoint = "_exit")]
    private static partial void Exit(int code);
}
