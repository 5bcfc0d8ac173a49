// StackTrace always walks the whole stack, which is deep in a run: continuations nest, on top of the test framework. The private class
// behind it can stop after a number of frames. TrackingGap tests that a runtime still has that class.

using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Searches the current stack for a method that is usually near its top.</summary>
internal static class InnerFrames
{
    private const string Walk = "System.Diagnostics.StackFrameHelper";
    private const int FramesOfFirstWalk = 16;

    /// <summary>Returns the innermost method that matches; null if none does.</summary>
    public static MethodBase? Find(Predicate<MethodBase> matches)
    {
        for (int limit = FramesOfFirstWalk; ; limit *= 4)
        {
            object walk = CreateWalk();
            FrameCountOf(walk) = limit;
            Run(walk, hasLines: false, exception: null);
            int count = FrameCountOf(walk);
            for (int frame = 0; frame < count; frame++)
            {
                if (MethodAt(walk, frame) is { } method && matches(method))
                {
                    return method;
                }
            }

            if (count < limit)
            {
                return null;
            }
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    [return: UnsafeAccessorType(Walk)]
    private static extern object CreateWalk();

    // The limit before the walk, and the number of frames after it.
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "iFrameCount")]
    private static extern ref int FrameCountOf([UnsafeAccessorType(Walk)] object walk);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "InitializeSourceInfo")]
    private static extern void Run([UnsafeAccessorType(Walk)] object walk, bool hasLines, Exception? exception);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "GetMethodBase")]
    private static extern MethodBase? MethodAt([UnsafeAccessorType(Walk)] object walk, int frame);
}
