namespace Fundamentals.Book;

/// <summary>Writing would overwrite a file that this program didn't create.</summary>
/// <param name="message">Names the file and says what to do.</param>
internal sealed class ForeignFileException(string message) : Exception(message);
