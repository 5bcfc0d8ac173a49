namespace SimGraph.Posix;

/// <summary>Linux errno values.</summary>
internal static class ErrorNumber
{
    public const int NotPermitted = 1;
    public const int NoSuchFile = 2;
    public const int InputOutput = 5;
    public const int NoSuchAddress = 6;
    public const int BadDescriptor = 9;
    public const int TryAgain = 11;
    public const int NoMemory = 12;
    public const int AccessDenied = 13;
    public const int FileExists = 17;
    public const int CrossDevice = 18;
    public const int NoDevice = 19;
    public const int NotDirectory = 20;
    public const int IsDirectory = 21;
    public const int InvalidArgument = 22;
    public const int TooManyOpenFiles = 24;
    public const int NotTerminal = 25;
    public const int FileTooLarge = 27;
    public const int NoSpace = 28;
    public const int NotSeekable = 29;
    public const int ReadOnlyFileSystem = 30;
    public const int BrokenPipe = 32;
    public const int OutOfDomain = 33;
    public const int OutOfRange = 34;
    public const int NameTooLong = 36;
    public const int NotImplemented = 38;
    public const int DirectoryNotEmpty = 39;
    public const int TooManyLinks = 40;
    public const int NotSocket = 88;
    public const int DestinationRequired = 89;
    public const int MessageTooLong = 90;
    public const int WrongProtocolType = 91;
    public const int NoProtocolOption = 92;
    public const int ProtocolNotSupported = 93;
    public const int NotSupported = 95;
    public const int FamilyNotSupported = 97;
    public const int AddressInUse = 98;
    public const int AddressNotAvailable = 99;
    public const int ConnectionAborted = 103;
    public const int ConnectionReset = 104;
    public const int NoBufferSpace = 105;
    public const int AlreadyConnected = 106;
    public const int NotConnected = 107;
    public const int TimedOut = 110;
    public const int ConnectionRefused = 111;
    public const int HostUnreachable = 113;
    public const int AlreadyInProgress = 114;
    public const int InProgress = 115;
}
