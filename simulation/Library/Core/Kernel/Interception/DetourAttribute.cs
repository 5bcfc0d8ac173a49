// A detour is a static method that a method of .NET calls first, on the thread of a run or of a Coyote schedule. It is its own declaration:
// the patcher binds it to each overload that its parameters fit. They are `this`, and the first parameters of the target.
//
// - `object` fits any class, `int` an internal enum, `nint` a pointer, and `ValueType` any other struct, which is boxed.
// - A `ref` parameter lets the detour change an argument.
// - A detour that returns nothing only observes. One that returns true has answered the call, with its last parameter `out result`.

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>Marks a method that may answer the calls of a method of .NET.</summary>
/// <param name="type">The full name of the target's type, followed by a comma and its assembly unless that is the core library.</param>
/// <param name="method">The name of the target. One that ends with a bar is the start of the name of a local function.</param>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal class DetourAttribute(string type, string method) : Attribute
{
    public string Type => type;

    public string Method => method;

    /// <summary>Where the target must exist, unless it does everywhere: <c>Windows</c> or <c>Unix</c>.</summary>
    public string? Where { get; set; }

    /// <summary>Whether it leaves out the overloads that have further parameters.</summary>
    public bool IsExact { get; set; }

    /// <summary>Whether it is also called outside runs, and on every thread. Only SimGraph.Interception has such detours.</summary>
    public bool IsAlways { get; set; }
}

/// <summary>Marks a detour that answers every call, and so has the return type of its target.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class ReplacesAttribute(string type, string method) : DetourAttribute(type, method);
