using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Rewriting;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Gives the framework random bytes that depend only on the seed.</summary>
internal static unsafe class RandomHandlers
{
    /// <summary>Seeds a new <see cref="Random"/>.</summary>
    public static void GetNonCryptographicallySecureRandomBytes(byte* buffer, int length, ref bool real)
    {
        // A warm process runs some class constructors only in its first run, such as that of the cache of regular expressions. They must
        // not consume the program's random numbers.
        if (Caller.Process is not null && Caller.Unsimulated(IsInInitializerThatRunsOnce))
        {
            new Span<byte>(buffer, length).Fill(1);
            return;
        }

        FillRandomly(buffer, length, ref real);
    }

    public static int GetCryptographicallySecureRandomBytes(byte* buffer, int length, ref bool real)
    {
        FillRandomly(buffer, length, ref real);
        return 0;
    }

    /// <summary>A call of the cryptography library, which returns 1 on success.</summary>
    public static int GetRandomBytes(byte* buffer, int length, ref bool real)
    {
        FillRandomly(buffer, length, ref real);
        return 1;
    }

    internal static void FillRandomly(byte* buffer, int length, ref bool real)
    {
        real = Caller.Process is null;
        Caller.Process?.Randomness.NextBytes(new Span<byte>(buffer, length));
    }

    private static bool IsInInitializerThatRunsOnce() =>
        Array.Exists(new StackTrace().GetFrames(), static frame => frame.GetMethod() is ConstructorInfo { IsStatic: true } initializer
            && !StaticsRewriter.Applies(initializer.Module.Assembly.GetName().Name!));
}
