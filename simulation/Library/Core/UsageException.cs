// The library, the driver and the command all throw this type, so it is in the namespace that encloses them all.

namespace SimGraph;

/// <summary>
/// A problem that the user can repair, such as a wrong option, an invalid Compose file, or a project that does not build. The command
/// prints the message, which is one line and perhaps indented details, and exits with the code for wrong usage.
/// </summary>
/// <remarks>
/// The base class lets callers of public methods catch a <see cref="FormatException"/>. Our own code catches this type instead, so that
/// a defect, such as <c>int.Parse</c> on a message of our own, is reported as a failure of the simulator, with its stack.
/// </remarks>
internal class UsageException(string message, Exception? cause = null) : FormatException(message, cause);
