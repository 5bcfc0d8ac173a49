using SimGraph.Posix.Libraries;

namespace SimGraph.Hosting.Guest.Runtime.Libc;

/// <summary>Returns the result of a call, or sets <paramref name="real"/> to pass it to the real C library.</summary>
internal delegate long NativeHandler(NativeArguments arguments, ref bool real);

/// <summary>A simulated function of a native library.</summary>
/// <param name="Names">The exported names, separated by spaces. The first is called if the handler defers to the real library.</param>
/// <param name="Parameters">
/// One letter each: <c>i</c> for an <c>int</c>, <c>l</c> for a 64-bit number or a pointer that may be null, <c>p</c> for a pointer that
/// the function follows, <c>f</c> for a descriptor, <c>s</c> for a path, and <c>d</c> for the folder that the next path is relative to.
/// A capital letter marks an optional parameter.
/// </param>
/// <param name="Handler">Receives absolute paths, and 0 for an omitted argument.</param>
internal sealed record NativeFunction(string Names, string Parameters, NativeHandler Handler)
{
    /// <summary>The most parameters that a simulated function may have.</summary>
    public const int ParametersMax = 7;

    /// <summary>Declared as an integer of at most 32 bits.</summary>
    public const char Narrow = 'i';

    /// <summary>Declared as a 64-bit integer, or as anything that is marshalled to a pointer.</summary>
    public const char Wide = 'l';

    /// <summary>Declared as something that is not passed in one integer register.</summary>
    public const char Other = '?';

    /// <summary>Whether a P/Invoke passes all required arguments, and pointers where the function follows them.</summary>
    /// <param name="declaration">The kind of the P/Invoke's result, followed by the kinds of its parameters.</param>
    public bool Accepts(string declaration)
    {
        for (int i = 0; i < Parameters.Length; i++)
        {
            bool fits = i + 1 < declaration.Length
                ? Parameters[i] is not ('p' or 's') || declaration[i + 1] == Wide
                : char.IsUpper(Parameters[i]);
            if (!fits)
            {
                return false;
            }
        }

        return !declaration.Contains(Other, StringComparison.Ordinal);
    }
}
